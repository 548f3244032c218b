extension Checks {
    /// What a service of Supabase needs and nobody gives to it.
    mutating func supabase() {
        for service in desired.services { needs(of: service) }
        for (name, view) in root["supabase"].entries
        where name != SupabaseKind.rest.rawValue && view["allowUnfilteredWrites"].isPresent {
            warn(
                view["allowUnfilteredWrites"].keyMark,
                "supabase.\(name).allowUnfilteredWrites has no effect",
                hint: "it belongs under supabase.rest")
        }
        files()
        supabaseSettings()
        let realtime = root["supabase"]["realtime"]
        let level = root["postgres"]["configuration"]["postgresql"]["parameters"]["wal_level"]
        if realtime.isPresent, level.text != "logical" {
            warn(
                realtime.keyMark,
                "supabase.realtime receives no database changes unless wal_level is logical",
                hint: "set wal_level: logical under postgres.configuration.postgresql.parameters")
        }
    }

    private mutating func needs(of service: Service) {
        guard let kind = service.kind else { return }
        let path = "supabase.\(kind.rawValue)"
        let declared = Set(service.environment.keys)
        let missing = kind.needs.filter { variable in
            !declared.contains(variable)
                && (kind.defaults[variable] == nil
                    || kind.text(of: variable, besides: declared) != nil)
        }
        guard !missing.isEmpty else { return }
        let secrets = missing.flatMap { variable in
            kind.defaults[variable].flatMap { try? Template.read($0).get() }?.secretNames ?? []
        }
        let names = Set(secrets).sorted().map(\.rawValue).joined(separator: ", ")
        let instead =
            names.isEmpty
            ? "" : ", or declare these secrets so that Matriarch can set the variables: \(names)"
        warn(
            root["supabase"][kind.rawValue].keyMark,
            "\(path) does not work without \(missing.joined(separator: ", "))",
            hint: "declare the missing variables under \(path).environment\(instead)")
    }

    /// Files that a container has to find in a volume.
    private mutating func files() {
        let storage = desired.service(.storage)
        let isOnDisk = storage?.environment["STORAGE_BACKEND"] == "file"
        if let storage, storage.volumes.isEmpty, isOnDisk {
            warn(
                root["supabase"]["storage"].keyMark,
                "supabase.storage stores uploaded files inside its container, so they are lost"
                    + " when the container is recreated",
                hint: "write volumes: [\"storage:/var/lib/storage\"]")
        }
        if isOnDisk, let storage, !storage.volumes.isEmpty,
            let imgproxy = desired.service(.imgproxy),
            !imgproxy.volumes.contains(where: { volume in
                storage.volumes.contains {
                    $0.source == volume.source && $0.target == volume.target
                }
            })
        {
            warn(
                root["supabase"]["imgproxy"].keyMark,
                "supabase.imgproxy cannot access the files of supabase.storage",
                hint: "mount the same volume in imgproxy: \(storage.volumes[0])")
        }
        if let functions = desired.service(.functions), !functions.hasOwnCommand,
            !functions.volumes.contains(where: { $0.target.hasPrefix(SupabaseKind.functionsFolder) }
            )
        {
            warn(
                root["supabase"]["functions"].keyMark, "supabase.functions has no functions to run",
                hint: "write volumes: [\"./functions:\(SupabaseKind.functionsFolder)\"]")
        }
    }
}

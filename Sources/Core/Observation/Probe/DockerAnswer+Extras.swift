extension DockerAnswer {
    /// Docker's manual: `on-failure` does not count when docker itself starts.
    static func staysDown(_ policy: JSONValue?) -> Bool? {
        guard let name = policy?["Name"]?.string else { return nil }
        return ["", "no", "on-failure"].contains(name) ? true : nil
    }

    /// What compose was told of a container besides what a manifest says.
    ///
    /// - Parameter image: of the image that it runs; `nil`: docker has no record of that.
    static func extras(_ container: JSONValue, image: JSONValue?) -> ContainerExtras? {
        let (config, host) = (container["Config"], container["HostConfig"])
        let labels = config?["Labels"]
        var extras = ContainerExtras()
        // `postgres-1:service_healthy:false,redis:service_started:true`
        extras.dependsOn = (labels?["com.docker.compose.depends_on"]?.string ?? "").split(
            separator: ","
        ).compactMap { $0.split(separator: ":").first.map { ServiceName(String($0)) } }
            .filter(\.isPlain).sorted()

        let project = labels?["com.docker.compose.project"]?.string ?? ""
        let service = labels?["com.docker.compose.service"]?.string ?? ""
        let name = container["Name"]?.string?.drop { $0 == "/" } ?? ""
        let isUsual = ["-", "_"].contains { name.hasPrefix(project + $0 + service + $0) }
        if !name.isEmpty, !isUsual { extras.unsaid.append("container_name: \(name)") }

        let aliases = aliases(container)
        if !aliases.isEmpty {
            extras.unsaid.append("aliases: [\(aliases.joined(separator: ", "))]")
        }

        for (key, field) in [("user", "User"), ("working_dir", "WorkingDir")] {
            guard let image, let value = config?[field]?.string, !value.isEmpty,
                value != image["Config"]?[field]?.string
            else { continue }
            extras.unsaid.append("\(key): \(value)")
        }
        for (key, field) in [("privileged", "Privileged"), ("read_only", "ReadonlyRootfs")]
        where host?[field]?.bool == true {
            extras.unsaid.append("\(key): true")
        }
        for (key, field) in [("pid", "PidMode"), ("ipc", "IpcMode"), ("userns_mode", "UsernsMode")]
        where host?[field]?.string == "host" {
            extras.unsaid.append("\(key): host")
        }
        extras.unsaid += lists.compactMap { key, field in
            let words = words(host?[field])
            return words.isEmpty ? nil : "\(key): [\(words.joined(separator: ", "))]"
        }
        let logging = host?["LogConfig"]?["Type"]?.string ?? ""
        if !["", "json-file", "local"].contains(logging) {
            extras.unsaid.append("logging: { driver: \(logging) }")
        }
        return extras == ContainerExtras() ? nil : extras
    }

    static func options(_ container: JSONValue) -> DockerOptions {
        let (host, limit) = (container["HostConfig"], 100)
        let log = host?["LogConfig"]
        func text(_ value: JSONValue?) -> String? { value?.string?.cut(toBytes: limit) }
        let interval = container["Config"]?["Healthcheck"]?["StartInterval"]?.integer ?? 0
        return DockerOptions(
            logging: text(log?["Type"]).map {
                DockerOptions.Logging(
                    driver: $0, maxSize: text(log?["Config"]?["max-size"]),
                    maxFiles: text(log?["Config"]?["max-file"]))
            },
            startInterval: interval > 0 ? interval / 1_000_000_000 : nil,
            sysctls: (host?["Sysctls"]?.object ?? [:]).compactMapValues(text),
            aliases: aliases(container))
    }

    /// Without the names of the service and the container, which compose adds, and docker's part of the ID.
    private static func aliases(_ container: JSONValue) -> [String] {
        let service = container["Config"]?["Labels"]?["com.docker.compose.service"]?.string
        let name = container["Name"]?.string?.drop { $0 == "/" } ?? ""
        let networks = container["NetworkSettings"]?["Networks"]?.object ?? [:]
        let id = container["Id"]?.string ?? ""
        return Set(networks.values.flatMap { words($0["Aliases"]) }).filter {
            $0 != service && $0 != name && !id.hasPrefix($0)
        }.sorted()
    }

    /// By compose's names, as docker has them.
    private static let lists = [
        ("cap_add", "CapAdd"), ("cap_drop", "CapDrop"), ("devices", "Devices"),
        ("gpus", "DeviceRequests"), ("extra_hosts", "ExtraHosts"), ("dns", "Dns"),
        ("sysctls", "Sysctls"), ("ulimits", "Ulimits"), ("tmpfs", "Tmpfs"),
        ("security_opt", "SecurityOpt"), ("group_add", "GroupAdd"),
    ]

    /// Of a list of texts, of objects with a name or a path, or of an object's keys.
    private static func words(_ value: JSONValue?) -> [String] {
        if let fields = value?.object {
            return fields.keys.filter { DockerOptions.fewRetransmissions[$0] == nil }.sorted()
        }
        return (value?.array ?? []).map { item in
            item.string ?? item["Name"]?.string ?? item["PathOnHost"]?.string
                ?? item["Driver"]?.string ?? "…"
        }
    }
}

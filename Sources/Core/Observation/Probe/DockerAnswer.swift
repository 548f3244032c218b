/// Readers of docker's answers: its HTTP API, which is also what `docker inspect` prints.
package enum DockerAnswer {
    /// `Config` of an image.
    package static func imageDefaults(_ image: JSONValue) -> ImageDefaults {
        let config = image["Config"]
        var defaults = ImageDefaults()
        defaults.environment = environment(config?["Env"])
        defaults.command = texts(config?["Cmd"])
        defaults.entrypoint = texts(config?["Entrypoint"])
        defaults.labels = labels(config?["Labels"])
        defaults.healthCheck = health(config?["Healthcheck"])
        defaults.made = (image["Created"]?.string).flatMap(Moments.seconds(of:))
        let digests = Set(texts(image["RepoDigests"]).compactMap { ImageReference($0).digest })
        defaults.digests = digests.isEmpty ? nil : digests.sorted()
        return defaults
    }

    /// A container of compose project `project`; `nil` for one that is no service of it, such as
    /// what `docker compose run` leaves.
    ///
    /// - Parameters:
    ///   - network: where others find it first; `nil`: the project's own.
    ///   - image: what the image brings that it runs; `nil`: docker has no record of that.
    package static func container(
        _ value: JSONValue, project: String, network: String? = nil, image: ImageDefaults?
    ) throws(AnswerProblem) -> ObservedContainer? {
        let config = value["Config"]
        let host = value["HostConfig"]
        let state = value["State"]
        let all = labels(config?["Labels"])
        guard all["com.docker.compose.project"] == project,
            let service = all["com.docker.compose.service"], !service.isEmpty,
            all["com.docker.compose.oneoff"] != "True"
        else { return nil }
        guard ServiceName(service).isPlain else {
            throw AnswerProblem(
                asked: "docker inspect for a service's container", saw: service.utf8,
                expected: "a service name that consists of letters, digits and . _ -")
        }
        guard let id = value["Id"]?.string, let word = state?["Status"]?.string,
            let status = ContainerState(rawValue: word), let reference = config?["Image"]?.string,
            let imageID = value["Image"]?.string
        else {
            throw AnswerProblem(
                asked: "docker inspect for \(service)", saw: value.canonicalText.utf8,
                expected: "Id, State.Status, Config.Image and Image")
        }
        let brought = image
        let image = image ?? ImageDefaults()
        let hostname = config?["Hostname"]?.string ?? ""
        let health = health(config?["Healthcheck"])
        let address = address(value, network: network ?? project + "_default")
        return ObservedContainer(
            id: id, service: ServiceName(service),
            managedBy: all[ClusterName.label].map { ClusterName($0) }, state: status,
            health: (state?["Health"]?["Status"]?.string).flatMap(ContainerHealth.init(rawValue:)),
            restartCount: value["RestartCount"]?.smallInteger ?? 0,
            image: ImageReference(reference), imageID: imageID,
            command: command(config, image: image),
            hasOwnEntrypoint: brought.map { texts(config?["Entrypoint"]) != $0.entrypoint },
            hostname: hostname.utf8.count == 12 && id.hasPrefix(hostname) ? "" : hostname,
            environment: environment(config?["Env"]).filter { image.environment[$0] != $1 },
            ports: ports(host?["PortBindings"]), mounts: mounts(value["Mounts"], project: project),
            temporaryMounts: temporaryMounts(value), labels: ownLabels(all, image: image),
            healthCheck: health == image.healthCheck ? nil : health,
            memory: bytes(host?["Memory"]), nanoCPUs: processors(host),
            sharedMemory: bytes(host?["ShmSize"]).flatMap { $0 == .mebibytes(64) ? nil : $0 },
            stopTimeout: config?["StopTimeout"]?.smallInteger,
            address: address, subnet: subnet(value, around: address),
            createdAt: (value["Created"]?.string).flatMap(Moments.seconds(of:)),
            startedAt: (state?["StartedAt"]?.string).flatMap(Moments.seconds(of:)),
            finishedAt: [.exited, .dead].contains(status)
                ? (state?["FinishedAt"]?.string).flatMap(Moments.seconds(of:)) : nil,
            exitCode: [.exited, .dead, .restarting].contains(status)
                ? state?["ExitCode"]?.smallInteger : nil,
            isOutOfMemory: state?["OOMKilled"]?.bool == true ? true : nil,
            networks: value["NetworkSettings"]?["Networks"]?.object.map { $0.keys.sorted() },
            foreignVolumes: foreignVolumes(value["Mounts"], project: project),
            directory: all["com.docker.compose.project.working_dir"], brought: brought,
            isImageGone: brought == nil ? true : nil,
            staysDown: staysDown(host?["RestartPolicy"]),
            lastError: state?["Error"]?.string.flatMap {
                status.isDown && !$0.isEmpty ? $0.cut(toBytes: 4096) : nil
            }, options: options(value))
    }

    /// Ports of the host that running containers of other projects hold: `GET /containers/json`.
    package static func foreignPorts(_ list: JSONValue, project: String) -> [UInt16] {
        let others = (list.array ?? []).filter {
            labels($0["Labels"])["com.docker.compose.project"] != project
        }
        let ports = others.flatMap { $0["Ports"]?.array ?? [] }
        return Set(ports.compactMap { number($0["PublicPort"]) }).sorted()
    }

    /// Containers of others that run, as far as a new cluster may meet them: `GET /containers/json`.
    /// - Parameter stopped: those that do not run instead, of `GET /containers/json?all=1`: of these only
    ///   Patroni matters.
    package static func neighbours(
        _ list: JSONValue, project: String, stopped: Bool = false
    ) -> [Neighbour]? {
        let found = (list.array ?? []).compactMap { container -> Neighbour? in
            let labels = labels(container["Labels"])
            guard labels["com.docker.compose.project"] != project,
                ["created", "exited", "dead"].contains(container["State"]?.string) == stopped
            else { return nil }
            let ports = (container["Ports"]?.array ?? []).compactMap(port)
            let image = ImageReference(container["Image"]?.string ?? "")
            let isPatroni =
                image.isOfPatroni || container["Command"]?.string?.contains("patroni") == true
                || (container["Mounts"]?.array ?? []).contains {
                    $0["Destination"]?.string?.hasPrefix(Spilo.paths.home) == true
                }
            let isDatabase = !isPatroni && (image.isOfPostgres || image.isOfEtcd)
            guard isPatroni || !stopped && (isDatabase || !ports.isEmpty) else { return nil }
            let networks = container["NetworkSettings"]?["Networks"]?.object ?? [:]
            return Neighbour(
                name: String((container["Names"]?.array?.first?.string ?? "/?").dropFirst()),
                project: labels["com.docker.compose.project"],
                directory: labels["com.docker.compose.project.working_dir"],
                managedBy: labels[ClusterName.label].map { ClusterName($0) },
                isPatroni: isPatroni, isDatabase: isDatabase ? true : nil,
                isStopped: stopped ? true : nil,
                ports: Set(ports).sorted(),
                address: networks.sorted { $0.key < $1.key }
                    .compactMap { $0.value["IPAddress"]?.string }.first { !$0.isEmpty })
        }
        return found.isEmpty ? nil : found.sorted { $0.name < $1.name }
    }

    /// Of a container's `Ports`: `{"IP": "0.0.0.0", "PrivatePort": 80, "PublicPort": 8080, "Type": "tcp"}`.
    static func port(_ value: JSONValue) -> PortMapping? {
        guard let host = number(value["PublicPort"]), let inner = number(value["PrivatePort"])
        else { return nil }
        let address = value["IP"]?.string ?? ""
        return PortMapping(
            hostAddress: ["", "0.0.0.0", "::"].contains(address) ? nil : address, host: host,
            container: inner, transport: value["Type"]?.string == "udp" ? .udp : .tcp)
    }

    private static func number(_ port: JSONValue?) -> UInt16? {
        port?.integer.flatMap { UInt16(exactly: $0) }
    }

    /// Named volumes of the project: by compose's labels, and by name for those made by hand.
    package static func volumes(_ answer: JSONValue, project: String) -> [String] {
        var names: Set<String> = []
        for volume in answer["Volumes"]?.array ?? [] {
            guard let name = volume["Name"]?.string else { continue }
            let labels = labels(volume["Labels"])
            if let owner = labels["com.docker.compose.project"], owner != project { continue }
            if let short = labels["com.docker.compose.volume"] {
                names.insert(short)
            } else if name.hasPrefix(project + "_") {
                names.insert(String(name.dropFirst(project.count + 1)))
            }
        }
        return names.sorted()
    }

    /// Where volumes are that we made in a folder of their own; `nil`: none. What people made themselves stays
    /// as it is.
    package static func folders(_ answer: JSONValue, project: String) -> [String: String]? {
        var folders: [String: String] = [:]
        for volume in answer["Volumes"]?.array ?? [] {
            guard labels(volume["Labels"])[ClusterName.label] != nil,
                let name = volume["Name"]?.string, name.hasPrefix(project + "_"),
                let folder = volume["Options"]?["device"]?.string, folder.hasPrefix("/"),
                folder.hasSuffix("/" + name), TextRule.directory.isMet(by: folder)
            else { continue }
            folders[String(name.dropFirst(project.count + 1))] = folder
        }
        return folders.isEmpty ? nil : folders
    }

    private static func texts(_ value: JSONValue?) -> [String] {
        (value?.array ?? []).compactMap(\.string)
    }

    private static func labels(_ value: JSONValue?) -> [String: String] {
        (value?.object ?? [:]).compactMapValues(\.string)
    }

    /// `nil` for docker's "none given", zero.
    private static func bytes(_ value: JSONValue?) -> ByteCount? {
        guard let count = value?.integer, count > 0 else { return nil }
        return ByteCount(count)
    }

    /// `NanoCpus`, or the quota that older compose versions set instead.
    private static func processors(_ host: JSONValue?) -> Int64? {
        if let nano = host?["NanoCpus"]?.integer, nano > 0 { return nano }
        guard let quota = host?["CpuQuota"]?.integer, quota > 0, quota < 1 << 32 else {
            return nil
        }
        let period = host?["CpuPeriod"]?.integer ?? 0
        return quota * 1_000_000_000 / (period > 0 ? period : 100_000)
    }

    private static func command(_ config: JSONValue?, image: ImageDefaults) -> [String]? {
        let command = texts(config?["Cmd"])
        let entrypoint = texts(config?["Entrypoint"])
        if entrypoint != image.entrypoint { return entrypoint + command }
        return command == image.command ? nil : command
    }

    private static func environment(_ value: JSONValue?) -> [String: ObservedText] {
        var variables: [String: ObservedText] = [:]
        for entry in texts(value) {
            guard let equals = entry.firstIndex(of: "=") else { continue }
            variables[String(entry[..<equals])] = ObservedText(
                String(entry[entry.index(after: equals)...]))
        }
        return variables
    }

    private static func ownLabels(_ all: [String: String], image: ImageDefaults)
        -> [String: String]
    {
        all.filter { key, value in
            !key.hasPrefix("com.docker.compose.") && key != ClusterName.label
                && image.labels[key] != value
        }
    }

    /// As it was asked for, which a stopped container shows too. A host port that docker chooses
    /// is zero.
    private static func ports(_ value: JSONValue?) -> [PortMapping] {
        var ports: Set<PortMapping> = []
        for (key, bindings) in value?.object ?? [:] {
            let words = key.split(separator: "/")
            guard let number = words.first.flatMap({ UInt16($0) }) else { continue }
            let transport = PortMapping.Transport(rawValue: words.dropFirst().joined()) ?? .tcp
            for binding in bindings.array ?? [] {
                let address = binding["HostIp"]?.string ?? ""
                ports.insert(
                    PortMapping(
                        hostAddress: ["", "0.0.0.0"].contains(address) ? nil : address,
                        host: (binding["HostPort"]?.string).flatMap { UInt16($0) } ?? 0,
                        container: number, transport: transport))
            }
        }
        return ports.sorted()
    }

    /// Without the volumes that an image's `VOLUME` makes, whose names are 64 hexadecimal digits.
    private static func mounts(_ value: JSONValue?, project: String) -> [VolumeMount] {
        (value?.array ?? []).compactMap { mount -> VolumeMount? in
            let source: VolumeMount.Source
            switch (mount["Type"]?.string, mount["Name"]?.string, mount["Source"]?.string) {
            case ("volume", var name?, _) where !isAnonymous(name):
                if name.hasPrefix(project + "_") { name.removeFirst(project.count + 1) }
                source = .volume(name)
            case ("bind", _, let path?): source = .path(path)
            default: return nil
            }
            return mount["Destination"]?.string.map {
                VolumeMount(source: source, target: $0, isReadOnly: mount["RW"]?.bool == false)
            }
        }.sorted()
    }

    /// Docker lists a tmpfs in `Mounts` or in `HostConfig.Tmpfs`, depending on how it was declared.
    private static func temporaryMounts(_ container: JSONValue) -> [String]? {
        let listed = (container["Mounts"]?.array ?? []).filter {
            $0["Type"]?.string == "tmpfs" || $0["Name"]?.string.map(isAnonymous) == true
        }
        let targets = Set(listed.compactMap { $0["Destination"]?.string })
            .union((container["HostConfig"]?["Tmpfs"]?.object ?? [:]).keys)
        return targets.isEmpty ? nil : targets.sorted()
    }

    /// Named volumes of compose's `external: true` or of a `name:` of their own.
    private static func foreignVolumes(_ value: JSONValue?, project: String) -> [String] {
        (value?.array ?? []).filter { $0["Type"]?.string == "volume" }
            .compactMap { $0["Name"]?.string }
            .filter { !$0.hasPrefix(project + "_") && !isAnonymous($0) }.sorted()
    }

    private static func isAnonymous(_ volume: String) -> Bool {
        volume.utf8.count == 64 && volume.allSatisfy(\.isHexDigit)
    }

    private static func health(_ value: JSONValue?) -> ObservedHealthCheck? {
        let test = texts(value?["Test"])
        guard !test.isEmpty else { return nil }
        return ObservedHealthCheck(
            test: test, interval: value?["Interval"]?.integer ?? 0,
            timeout: value?["Timeout"]?.integer ?? 0,
            retries: value?["Retries"]?.smallInteger ?? 0,
            startPeriod: value?["StartPeriod"]?.integer ?? 0)
    }

    private static func subnet(_ value: JSONValue, around address: String?) -> String? {
        let networks = value["NetworkSettings"]?["Networks"]?.object ?? [:]
        guard let address,
            let network = networks.values.first(where: { $0["IPAddress"]?.string == address }),
            let length = network["IPPrefixLen"]?.smallInteger, length > 0
        else { return nil }
        return AddressRange("\(address)/\(length)")?.description
    }

    /// Where its node reaches it: on the cluster's network first.
    private static func address(_ value: JSONValue, network preferred: String) -> String? {
        if value["HostConfig"]?["NetworkMode"]?.string == "host" { return "127.0.0.1" }
        let networks = value["NetworkSettings"]?["Networks"]?.object ?? [:]
        let names = networks.keys.sorted {
            ($0 == preferred ? 0 : 1, $0) < ($1 == preferred ? 0 : 1, $1)
        }
        for name in names {
            if let address = networks[name]?["IPAddress"]?.string, !address.isEmpty {
                return address
            }
        }
        return nil
    }
}

/// What a server and the members on it are busy with: for `status --detailed`.
package struct ServerUse: Equatable, Sendable {
    var load = "?"
    var processors = "?"
    var memory: ByteCount?
    var availableMemory: ByteCount?
    var containers: [Container] = []
    var connections: [Connections] = []
    /// Members that did not say how many they have.
    var uncounted: [String] = []
    var queries: [ExpensiveQuery] = []

    struct Container: Equatable, Sendable {
        var name: String
        /// As docker writes them: `12.5%`, `1.2GiB`.
        var processor: String
        var memory: String
    }

    struct Connections: Equatable, Sendable {
        var member: String
        var open: Int
        var allowed: Int
    }

    /// - Parameter members: the containers of running members there, by name.
    package static func question(
        on node: NodeName, _ members: [MemberName: String]
    ) -> Question<ServerUse> {
        let clients =
            "SELECT count(*), current_setting('max_connections') FROM pg_stat_activity"
            + " WHERE backend_type = 'client backend'"
        return Question(on: node, within: .seconds(20), read: { ServerUse($0) }) {
            var text = """
                read -r load _ < /proc/loadavg
                echo "load $load $(getconf _NPROCESSORS_ONLN)"
                sed -n 's/^\\(MemTotal\\|MemAvailable\\): *\\([0-9]*\\).*/\\1 \\2/p' /proc/meminfo

                """
            for (name, container) in members.sorted(by: { $0.key < $1.key }) {
                text += """
                    echo \(try ShellWord.quote("connections \(name)")) $(timeout 5 docker exec \
                    -e PGAPPNAME=matriarch -e PGOPTIONS=\(Command.ownNames) \
                    \(try ShellWord.quote(container)) \
                    psql -X -q -w -A -t -F ' ' -U postgres -d postgres -c \(ShellWord.quoted(clients))) &
                    printf '%s\\n' "$(printf '%s\\n' \(ShellWord.quoted(ExpensiveQuery.script)) | timeout 5 docker exec -i \
                    -e PGAPPNAME=matriarch -e PGOPTIONS='\(Command.ownNames) --statement_timeout=4s' \
                    \(try ShellWord.quote(container)) \
                    psql -X -q -w -A -t -U postgres -d postgres -v \(try ShellWord.quote("member=\(name)")))" &

                    """
            }
            return text + """
                docker stats --no-stream --format 'container {{.Name}} {{.CPUPerc}} {{.MemUsage}}' || :
                wait

                """
        }
    }

    package init(_ output: [UInt8]) {
        for line in String(decoding: output.prefix(1 << 18), as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ").map { String($0).cut(toBytes: 128).printable }
            switch (words.first, words.count) {
            case ("load", 3): (load, processors) = (words[1], words[2])
            case ("MemTotal", 2): memory = Int64(words[1]).map { ByteCount($0 << 10) }
            case ("MemAvailable", 2): availableMemory = Int64(words[1]).map { ByteCount($0 << 10) }
            case ("connections", 4):
                guard let open = Int(words[2]), let allowed = Int(words[3]) else { continue }
                connections.append(Connections(member: words[1], open: open, allowed: allowed))
            case ("query", 2...):
                queries += [
                    (try? JSONText.value(of: line.utf8.dropFirst(6))).flatMap(ExpensiveQuery.init)
                ].compactMap(\.self)
            case ("connections", 2): uncounted.append(words[1])
            case ("container", 4...):
                containers.append(
                    Container(name: words[1], processor: words[2], memory: words[3]))
            default: continue
            }
        }
    }

    /// A table of servers, and the connections of each member.
    package static func text(
        _ servers: [NodeName: Reading<ServerUse>], _ look: Look, _ style: Style
    ) -> String {
        let rows = look.topology.desired.nodes.map(\.name).map { name -> [String] in
            guard let use = servers[name]?.value else {
                return [name.rawValue, "?", "?", "?", servers[name]?.reason ?? ""]
                    .map(\.safeForTerminal)
            }
            let disk = look.observed.nodes[name]?.value?.freeSpace
            return [
                name.rawValue, "\(use.load) of \(use.processors)",
                "\(use.availableMemory?.rounded ?? "?") of \(use.memory?.rounded ?? "?")",
                disk?.rounded ?? "?", use.busiest,
            ].map(\.safeForTerminal)
        }
        let heads = ["server", "load", "free memory", "free disk", "busiest containers"]
        let table = "\n" + style.table(heads, rows).map { "\($0)\n" }.joined()
        let uses = servers.sorted { $0.key < $1.key }.compactMap { $0.value.value }
        var connections = uses.flatMap(\.connections).map {
            "\($0.member) \($0.open) of \($0.allowed)"
        }
        connections += uses.flatMap(\.uncounted).map { "\($0) ? (not reported)" }
        let lines = [
            connections.isEmpty ? nil : "connections \(connections.joined(separator: ", "))",
            look.observed.roundTrips.map { "round trips \($0.text)" },
        ].compactMap { $0.map { $0.safeForTerminal + "\n" } }
        return (lines.isEmpty ? table : "\(table)\n\(lines.joined())")
            + ExpensiveQuery.table(uses.flatMap(\.queries), style)
    }

    private var busiest: String {
        func share(_ container: Container) -> Double {
            Double(container.processor.dropLast()) ?? 0
        }
        return containers.sorted { (share($1), $0.name) < (share($0), $1.name) }.prefix(2)
            .map { "\($0.name) \($0.processor) \($0.memory)" }.joined(separator: ", ")
    }

    package var json: JSONValue {
        .fields([
            "load": Double(load).map { .double($0) },
            "processors": Int64(processors).map { .int($0) },
            "memory_bytes": memory.map { .int($0.bytes) },
            "available_memory_bytes": availableMemory.map { .int($0.bytes) },
            "connections": .array(
                connections.map {
                    .object([
                        "member": .string($0.member), "open": .int(Int64($0.open)),
                        "allowed": .int(Int64($0.allowed)),
                    ])
                }),
            "queries": queries.isEmpty ? nil : .array(queries.map(\.json)),
            "uncounted_members": uncounted.isEmpty ? nil : .strings(uncounted),
        ])
    }
}

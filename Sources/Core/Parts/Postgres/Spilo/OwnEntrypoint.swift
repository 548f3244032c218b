/// A member that a person made may start by a script, which reads passwords from files and hands them to Spilo as
/// variables. Docker knows nothing of these. Spilo's own processes have them.
extension Observer {
    /// Asks such members, on the servers that were just looked at.
    func readEntrypoints(
        on probed: [NodeName], _ servers: inout [NodeName: Reading<ObservedNode>]
    ) async {
        var questions: [ContainerAddress: Question<[String: String]>] = [:]
        for node in probed where desired.mayHoldMembers(node) {
            for container in servers[node]?.value?.containers ?? []
            where container.hidesVariables && container.state == .running {
                questions[ContainerAddress(container.service, on: node)] =
                    OwnEntrypoint.question(in: container.id, on: node)
            }
        }
        for (address, reading) in await nodes.ask(questions) {
            guard let found = reading.value, !found.isEmpty else { continue }
            servers[address.node] = servers[address.node]?.map {
                var node = $0
                for index in node.containers.indices
                where node.containers[index].service == address.service {
                    node.containers[index].take(found)
                }
                return node
            }
        }
    }
}

enum OwnEntrypoint {
    /// For `sh -c` in a member: the variables that Spilo was started with, each ended by a NUL.
    static let reading =
        "cat /dev/null $(grep -slx runsvdir /proc/*/comm | sed s/comm/environ/)"

    /// How those begin that Spilo reads. Its own scripts set others.
    fileprivate static let settings = [
        "PGUSER_", "PGPASSWORD_", "PGPORT", "APIPORT", Spilo.variables.scope, "NAMESPACE", "ETCD3_",
        Spilo.variables.configuration, Spilo.variables.allowsPlainConnections,
        "RESTAPI_CONNECT_ADDRESS", "PG_CONNECT_ADDRESS",
        "AWS_", "WALG_",
    ]

    fileprivate static func question(
        in container: String, on node: NodeName
    ) -> Question<[String: String]> {
        Question(on: node, within: .seconds(10), read: variables) {
            "exec docker exec \(try ShellWord.quote(container)) sh -c \(ShellWord.quoted(reading))\n"
        }
    }

    private static func variables(_ output: [UInt8]) -> [String: String] {
        output.prefix(1 << 20).split(separator: 0).reduce(into: [:]) { found, entry in
            guard let equals = entry.firstIndex(of: UInt8(ascii: "=")) else { return }
            found[String(decoding: entry[..<equals], as: UTF8.self)] =
                String(decoding: entry[(equals + 1)...], as: UTF8.self)
        }
    }
}

extension ObservedContainer {
    /// A member that starts by a person's own program, and nobody knows what that sets.
    var hidesVariables: Bool {
        managedBy == nil && command != nil && isMadeLikeMember && setByEntrypoint == nil
    }

    fileprivate mutating func take(_ variables: [String: String]) {
        let own = variables.filter { name, value in
            OwnEntrypoint.settings.contains(where: name.hasPrefix) && name.isIdentifier(with: "_")
                && variable(name)?.matches(value) != true
        }
        for (name, value) in own { environment[name] = ObservedText(value) }
        setByEntrypoint = own.keys.sorted()
        takeEffectiveVariables()
        findOwnPorts()
    }
}

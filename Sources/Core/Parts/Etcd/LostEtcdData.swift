/// A member whose data is gone, as by an empty disk, ends again and again: etcd lists it, and takes it for no new
/// one. Its own log is the only place that tells this from any other end.
extension Observer {
    /// Asks those that end again and again, on the servers that were just looked at.
    func findLostEtcd(
        on probed: [NodeName], _ servers: inout [NodeName: Reading<ObservedNode>]
    ) async {
        var questions: [ContainerAddress: Question<Bool>] = [:]
        for node in probed {
            let clock = servers[node]?.value?.clock
            for container in servers[node]?.value?.containers ?? []
            where desired.isEtcd(container) && container.mayEndAgain(by: clock) {
                questions[ContainerAddress(container.service, on: node)] =
                    container.hasLostEtcd(on: node)
            }
        }
        for (address, reading) in await nodes.ask(questions) where reading.value == true {
            servers[address.node] = servers[address.node]?.map {
                var node = $0
                for index in node.containers.indices
                where node.containers[index].service == address.service {
                    node.containers[index].hasLostData = true
                }
                return node
            }
        }
    }
}

extension ObservedContainer {
    /// Between two ends it runs for a moment, and looks like any other that was just started.
    fileprivate func mayEndAgain(by clock: Int64?) -> Bool {
        state == .restarting
            || state == .running && restartCount > 0 && hasStarted(within: .seconds(10), by: clock)
    }

    /// Its first start left no log of its own (`bootstrapped`), or it joined as the one that it was and lacks all that
    /// it had confirmed (`lastIndex(0)`). A member that joined before other members were added or removed has an
    /// outdated list of peers, which etcd validates only when it starts without data (`peerURLs`).
    func hasLostEtcd(on node: NodeName) -> Question<Bool> {
        Question(on: node, within: .seconds(10), read: { $0.starts(with: "gone".utf8) }) {
            """
            \(state == .running ? "timeout 5 docker wait \(try ShellWord.quote(id)) >/dev/null 2>&1\n" : "")\
            docker logs --tail 100 \(startedAt.map { "--since \($0) " } ?? "")\
            \(try ShellWord.quote(id)) 2>&1 |
              grep -qE 'has already been bootstrapped|out of range .lastIndex.0.|error validating peerURLs' \
              && echo gone || :

            """
        }
    }
}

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

    /// Searches the member's log for the errors with which etcd fails when its data is missing:
    ///
    /// - `bootstrapped`: it tried to bootstrap again, although the cluster already knows it.
    /// - `lastIndex(0)`: it rejoined without the log entries that it had acknowledged.
    /// - `peerURLs`: its list of peers is outdated, which etcd validates only when it starts without data.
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

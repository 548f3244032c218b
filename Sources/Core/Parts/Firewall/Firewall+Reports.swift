/// What people are told of the firewall.
extension Firewall {
    /// Of servers that were given rules. Whether these are the declared ones is for a plan to say.
    package func tell(_ concerns: Concerns) {
        for node in concerns.situation.desired.nodes.map(\.name) {
            guard let answer = concerns.observed.firewall(on: node).value, answer.rules != nil
            else { continue }
            let again = "reload the rules: matriarch apply"
            if let lack = answer.lack {
                concerns.tell(
                    code: .firewallNotLoaded, .firewall, .critical, of: .server(node),
                    "\(node) \(lack)", remedy: again)
            } else if !answer.isLoadedAtBoot(for: concerns.situation.desired),
                answer.hasServiceManager || !isBootManual
            {
                concerns.tell(
                    code: .firewallNotPersistent, .firewall, .warning, of: .server(node),
                    "\(node) \(answer.riskAtBoot)",
                    remedy: answer.hasServiceManager
                        ? again
                        : "without systemd, add this command to the server's boot scripts, and then set firewall.boot to manual: nft -f"
                            + " \(concerns.situation.desired.project.directory)/\(Self.path)")
            }
        }
    }

    private func inForce(_ look: Look) -> Int {
        look.topology.desired.nodes.count { node in
            look.observed.firewall(on: node.name).value.map { $0.lack == nil } == true
        }
    }

    package func fact(_ look: Look) -> String? {
        let nodes = look.topology.desired.nodes
        let unknown = nodes.count { look.observed.firewall(on: $0.name).value == nil }
        guard unknown < nodes.count else { return "unknown" }
        return "active on \(inForce(look)) of \(plural(nodes.count, "server"))"
            + (unknown == 0 ? "" : ", unknown on \(unknown)")
    }

    package func promises(_ look: Look) -> [Promise] {
        let words = fact(look) ?? ""
        let isWhole = inForce(look) == look.topology.desired.nodes.count
        return [
            look.promise(
                code: .checkFirewallLoaded, "the firewall rules are loaded", without: [.firewall],
                isWhole ? .known(words) : .unreachable(words))
        ]
    }

    /// Each server's ports, from the next one. It calls from a port that makes it a stranger.
    package func trials(_ look: Look) -> [Trial: Question<Promise>] {
        let nodes = look.topology.desired.nodes
        var trials: [Trial: Question<Promise>] = [:]
        for (node, asker) in zip(nodes, nodes.dropFirst() + nodes.prefix(1)) where node != asker {
            let ports = FirewallRules(self, on: node.name, look.topology).ports
            guard !ports.isEmpty else { continue }
            let name = "the ports of \(node.name) are closed to unlisted addresses"
            trials[Trial(code: .checkFirewallPorts, name: name, servers: [node.name])] = Question(
                on: asker.name, within: .seconds(20)
            ) {
                try Self.verdict(name, on: ports, from: asker.name, $0)
            } script: {
                """
                command -v curl > /dev/null || { echo 'curl is not installed' >&2; exit 1; }
                for port in \(ports.map(String.init).joined(separator: " ")); do
                  {
                    status=0
                    said=$(curl -q -g -s -o /dev/null --noproxy '*' -m 3 -w '%{time_connect}' \
                --local-port \(FirewallRules.strangersPorts) \
                \(try ShellWord.quote(node.advertisedAddress.bracketed)):$port) || status=$?
                    echo "$port $status $said"
                  } &
                done
                wait

                """
            }
        }
        return trials
    }

    /// Only a wait in vain is right: who is refused has come through to the server.
    /// - Parameter output: a line for each port, with curl's status and when it was connected.
    static func verdict(
        _ name: String, on ports: [UInt16], from asker: NodeName, _ output: [UInt8]
    ) throws(AnswerProblem) -> Promise {
        let lines = String(decoding: output.prefix(1 << 16), as: UTF8.self).split(separator: "\n")
            .map { $0.split(separator: " ") }.filter { $0.count == 3 }
        var reached: [String] = []
        for port in ports {
            let line = lines.first { UInt16($0[0]) == port }
            let isConnected = line.flatMap { Double($0[2]) } ?? 0 > 0
            guard let line, isConnected || ["7", "28"].contains(line[1]) else {
                throw AnswerProblem(
                    asked: "the test of port \(port)", saw: output, expected: "curl's exit status")
            }
            if isConnected || line[1] == "7" {
                reached.append("\(port) \(isConnected ? "is open" : "is not filtered")")
            }
        }
        return Promise(
            code: .checkFirewallPorts, name, reached.isEmpty ? .holds : .broken,
            reached.isEmpty
                ? "\(ports.count) of \(ports.count) ports are filtered, tested from \(asker)"
                : reached.joined(separator: ", "),
            remedy:
                "run matriarch plan. If it shows no changes, check for a network interface"
                + " named br-…: the rules treat it as a docker bridge and allow its traffic"
        )
    }
}

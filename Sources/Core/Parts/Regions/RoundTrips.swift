/// The network's round-trip times between the servers that run members or etcd.
package struct RoundTrips: Equatable, Sendable {
    struct Link: Equatable, Sendable {
        var from: NodeName
        var to: NodeName
        /// `nil` if it could not be measured.
        var milliseconds: Double?

        var name: String { "\(from)–\(to)" }
    }

    /// Each pair of servers once.
    var links: [Link]

    var longest: Link? {
        links.filter { $0.milliseconds != nil }.max { $0.milliseconds ?? 0 < $1.milliseconds ?? 0 }
    }

    func between(_ one: NodeName, _ other: NodeName) -> Double? {
        one == other ? 0 : links.first { Set([$0.from, $0.to]) == [one, other] }?.milliseconds
    }

    static func text(_ milliseconds: Double) -> String {
        milliseconds < 1 ? "under 1 ms" : "\(Int(milliseconds.rounded())) ms"
    }

    /// `a–b 30 ms, a–c 100 ms, b–c ?`. Of a large cluster, only the ten longest.
    package var text: String {
        let shown =
            links.count <= 10
            ? links
            : Array(
                links.sorted { $0.milliseconds ?? .infinity > $1.milliseconds ?? .infinity }.prefix(
                    10))
        return shown.map { "\($0.name) \($0.milliseconds.map(Self.text) ?? "?")" }
            .joined(separator: ", ")
            + (links.count > 10 ? ", and \(links.count - 10) shorter ones" : "")
    }

    var json: JSONValue {
        .array(
            links.map {
                .object([
                    "from": .string($0.from.rawValue), "to": .string($0.to.rawValue),
                    "milliseconds": $0.milliseconds.map { .double($0) } ?? .null,
                ])
            })
    }
}

extension RoundTrips {
    /// Times TCP handshakes with ports that the cluster needs in any case, because ICMP is often filtered. A refusal
    /// takes one round trip too, so this also works before the first apply.
    ///
    /// One process takes a target's samples one after another. On a busy server, simultaneous samples would all
    /// include the same wait for a CPU, and a local network would look like a distant one. The samples
    /// share one time limit, and those that finish within it count.
    static func question(on node: NodeName, to places: [Endpoint]) -> Question<[Int: Double]> {
        Question(on: node, within: .seconds(15), read: { shortestTimes(in: $0) }) {
            let samples = """
                set +e
                for sample in 1 2 3; do
                  began=${EPOCHREALTIME:-$(date +%s.%N)}
                  true 3<> "/dev/tcp/$0/$1"
                  echo "sample $? $2 $began ${EPOCHREALTIME:-$(date +%s.%N)}"
                done
                """
            let calls = try places.enumerated().map {
                "measure \(try ShellWord.quote($1.host)) \($1.port) \($0) &\n"
            }
            return """
                measure() {
                  timeout 2 bash -c \(ShellWord.quoted(samples)) "$@" 2>&1 | awk '
                    /Connection refused/ { refused = 1 }
                    $1 == "sample" { if ($2 == 0 || refused) print $3, $4, $5; refused = 0 }'
                }
                \(calls.joined())wait

                """
        }
    }

    /// - Parameter output: for each sample, the index of its target, and the times of its start and end in seconds.
    package static func shortestTimes(in output: [UInt8]) -> [Int: Double] {
        var times: [Int: Double] = [:]
        for line in String(decoding: output.prefix(1 << 16), as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ")
            guard words.count == 3, let index = Int(words[0]), let began = Double(words[1]),
                let ended = Double(words[2]), (0...2).contains(ended - began)
            else { continue }
            let milliseconds = ((ended - began) * 10_000).rounded() / 10
            times[index] = min(times[index] ?? milliseconds, milliseconds)
        }
        return times
    }
}

extension Observer {
    /// `nil` if members and etcd are all on one server.
    func measureRoundTrips() async -> RoundTrips? {
        let memberNodes = Set(desired.memberNodes)
        let places = desired.nodes.compactMap { node -> (node: NodeName, place: Endpoint)? in
            let pinned = desired.postgres.members.first { $0.node == node.name }?.ports
            let port =
                memberNodes.contains(node.name)
                ? (pinned ?? desired.postgres.firstPorts).postgres
                : desired.etcd.members.first { $0.node == node.name }?.clientPort
            return port.map { (node.name, Endpoint(node.advertisedAddress, $0)) }
        }
        guard places.count > 1 else { return nil }
        let plans = places.indices.dropLast().map { (places[$0].node, Array(places[($0 + 1)...])) }
        let answers = await nodes.ask(
            Dictionary(
                uniqueKeysWithValues: plans.map {
                    ($0, RoundTrips.question(on: $0, to: $1.map(\.place)))
                }))
        return RoundTrips(
            links: plans.flatMap { from, targets in
                targets.enumerated().map {
                    RoundTrips.Link(
                        from: from, to: $1.node, milliseconds: answers[from]?.value?[$0])
                }
            })
    }
}

/// Several controllers agree on one for each cluster, by a key in its etcd. That saves work and messages. It is
/// the locks on the servers that keep two applies apart (S7).
package enum Election {
    /// Takes the key, or keeps it, for so long. Without a term it only asks.
    /// - Returns: who else has it; `nil`: nobody, or etcd does not say.
    package static func other(
        than name: String, for term: Duration?, _ look: Look, _ observer: Observer,
        _ web: any WebClient
    ) async -> String? {
        let members = WebQuestions(by: observer, about: [.etcd], nodes: look.observed.nodes).etcd
        let places = members.keys.sorted().compactMap { name -> WebAddress? in
            let answer = look.observed.etcd[name]
            // One that others keep may go by another name there.
            return answer == nil || answer?.value?.isHealthy == true ? members[name]?.place : nil
        }
        guard let place = places.first else { return nil }
        func post(_ path: String, _ body: [String: JSONValue]) async -> JSONValue? {
            var address = place
            address.path = path
            let request = WebRequest(method: .post, address: address, body: .object(body))
            guard let answer = try? await web.send(request, limit: .seconds(3)),
                answer.status == 200
            else { return nil }
            return try? JSONText.value(of: answer.body)
        }
        let key = JSONValue.string(Base64.encode("/matriarch/\(look.plan.cluster)/controller".utf8))
        let own = JSONValue.string(Base64.encode(name.utf8))
        guard let held = await post("/v3/kv/range", ["key": key]) else { return nil }
        let found = held["kvs"]?.array?.first
        if let other = found?["value"], other != own { return text(other) }
        guard let term,
            let lease = await post("/v3/lease/grant", ["TTL": .int(term.wholeSeconds)])?["ID"]
        else { return nil }
        let unchanged: JSONValue = .object([
            "key": key, "target": .string("MOD"),
            "mod_revision": found?["mod_revision"] ?? .string("0"),
        ])
        let answer = await post(
            "/v3/kv/txn",
            [
                "compare": .array([unchanged]),
                "success": .array([
                    .object(["request_put": .object(["key": key, "value": own, "lease": lease])])
                ]),
                "failure": .array([.object(["request_range": .object(["key": key])])]),
            ])
        return answer?["responses"]?.array?.first?["response_range"]?["kvs"]?.array?.first?["value"]
            .map(text)
    }

    private static func text(_ value: JSONValue) -> String {
        let bytes = value.string.flatMap { Base64.decode($0.utf8) } ?? []
        return String(decoding: bytes.prefix(100), as: UTF8.self).safeForTerminal
    }
}

@testable import Core
import Testing

struct AliasTests {
    /// Has every key that has an alias, each with a value other than its default.
    private static let manifest = """
        apiVersion: matriarch/v1
        kind: Cluster
        name: shop
        nodes: { db-1: { address: 10.0.0.1 } }
        secrets: { superuser: { env: A }, replication: { env: B }, authority: { env: C } }
        etcd: { image: "etcd:3.5.33", members: { etcd-1: { node: db-1 } } }
        postgres:
          image: ghcr.io/zalando/spilo-17:4.0-p3
          database: shop
          replicas: 1
          roles:
            reports:
              connectionLimit: 7
        tls:
          ca: managed
        rollout:
          failover: conservative
        backups:
          retention: 21 days
          incrementals: 3
          source: replica
          rpo: 2m
          limits:
            bandwidth: 5MiB
          storage:
            iamRole: true
            s3:
              bucket: first
              prefix: one
              caFile: one.pem
              objectLock: 7 days
          additionalStorage:
            - s3:
                bucket: second
                prefix: two
                caFile: two.pem
                objectLock: 8 days
              iamRole: true

        """

    private func decode(_ text: String) -> Decoded {
        ManifestDecoder.decode(Array(text.utf8), file: "m")
    }

    private func errors(_ text: String) -> [String] {
        decode(text).problems.filter { $0.severity == .error }.map(\.description)
    }

    private func expectSameCluster(_ text: String) throws {
        let (expected, decoded) = (decode(Self.manifest), decode(text))
        try #require(expected.clusters.count == 1, "\(expected.problems)")
        #expect(text != Self.manifest)
        #expect(decoded.clusters == expected.clusters)
        #expect(decoded.problems.count == expected.problems.count, "\(decoded.problems)")
    }

    @Test("An alias decodes to the same cluster as the current name", arguments: KeyAlias.all)
    func sameCluster(alias: KeyAlias) throws {
        try expectSameCluster(Self.manifest.replacing(" \(alias.new):", with: " \(alias.old):"))
    }

    @Test("A manifest with only the earlier names and values decodes to the same cluster")
    func allAliases() throws {
        let text = KeyAlias.all.reduce(Self.manifest) {
            $0.replacing(" \($1.new):", with: " \($1.old):")
        }
        try expectSameCluster(text.replacing("conservative", with: "calm"))
        try expectSameCluster(Self.manifest.replacing("conservative", with: "calm"))
    }

    @Test("Both names in one mapping are refused", arguments: KeyAlias.all)
    func bothNames(alias: KeyAlias) throws {
        var lines = Self.manifest.split(separator: "\n").map(String.init)
        let index = try #require(lines.firstIndex { $0.contains(" \(alias.new):") })
        lines.insert("\(lines[index].prefix { $0 == " " })\(alias.old): 1", at: index)
        let decoded = decode(lines.joined(separator: "\n"))
        let parent = alias.parents[0].replacing("*", with: "reports")
        let message =
            "\(parent) has both \(alias.new) and \(alias.old), which are two names for the same"
            + " key; remove \(alias.old)"
        #expect(decoded.clusters.isEmpty)
        #expect(decoded.problems.contains { $0.message == message && $0.line == index + 2 })
    }

    @Test(
        "Aliases work through merge keys, and a merged key is overridden under either name",
        arguments: [
            "<<: { keep: 21 days }", "<<: { keep: 3 days }\n  retention: 21 days",
            "keep: 21 days\n  <<: { retention: 3 days }",
            "<<: [{ keep: 21 days }, { retention: 3 days }]",
        ])
    func merges(lines: String) throws {
        try expectSameCluster(Self.manifest.replacing("retention: 21 days", with: lines))
    }

    @Test("Aliases work in an anchor, and both names in one anchor are refused")
    func anchors() throws {
        let text = Self.manifest.replacing("retention: 21 days", with: "<<: *base")
        try expectSameCluster("x-base: &base { keep: 21 days }\n" + text)
        #expect(
            errors("x-base: &base { keep: 21 days, retention: 21 days }\n" + text) == [
                "m:1:32: error: backups has both retention and keep, which are two names for the"
                    + " same key; remove keep"
            ])
    }

    @Test("A problem names the key as the manifest writes it")
    func writtenNames() {
        #expect(
            errors(Self.manifest.replacing("incrementals: 3", with: "deltas: 99")) == [
                "m:20:11: error: backups.deltas is the number 99; expected an integer from 0 to 30"
            ])
        let text = Self.manifest.replacing(
            "  storage:\n    iamRole: true",
            with: "  store:\n    accessKey: { secret: x }\n    secretKey: { secret: y }")
        #expect(
            decode(text).problems.contains {
                $0.found
                    == "backups.store.accessKey refers to the secret \"x\", which is not declared"
            })
    }

    @Test("Hints offer the current names, and lists of keys are complete")
    func hints() {
        func hint(_ old: String, _ new: String) -> String? {
            decode(Self.manifest.replacing(old, with: new)).problems
                .first { $0.severity == .error }?.hint
        }
        #expect(hint("retention:", "kepe:") == "did you mean retention?")
        #expect(hint("bandwidth:", "speed:") == "known keys: bandwidth, disk")
        #expect(
            hint("  roles:", "  parameters:")
                == "it belongs under postgres.configuration.postgresql")
        let names = ManifestShape.postgres.keys.map(\.name).joined(separator: ", ")
        #expect(hint("  roles:", "  accounts:") == "known keys: \(names)")
    }

    @Test("Durations accept days and weeks")
    func daysAndWeeks() {
        #expect(Duration(written: "30d") == .seconds(30 * 86_400))
        #expect(Duration(written: "2w") == .seconds(14 * 86_400))
        #expect(Duration(written: "1w1d12h") == .seconds(204 * 3600))
        for text in ["0d", "1d1w", "1h1d", "d", "100000d"] {
            #expect(Duration(written: text) == nil, "\(text)")
        }
    }
}

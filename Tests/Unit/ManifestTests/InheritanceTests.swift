import LibYAML
import Testing

@testable import Core

@Suite("A manifest that extends another one") struct InheritanceTests {
    private static let head = "apiVersion: matriarch/v1\nkind: "
    private static let base = """
        \(head)Base
        nodes: { a: { ssh: { user: deploy, knownHosts: known_hosts, identity: [~/.ssh/id, /key] } } }
        secrets:
          superuser: { env: SUPERUSER_PASSWORD }
          replication: { env: REPLICATION_PASSWORD }
          authority: { env: SHOP_AUTHORITY_SECRET }
          mail: { file: mail, shared: true }
        etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
        postgres:
          image: ghcr.io/zalando/spilo-17:4.0-p3
          updates: none
          database: shop
          replicas: 0
          configuration: { postgresql: { parameters: { work_mem: 8MB, jit: off } } }
        tls: { ca: managed }
        backups: { storage: { s3: {}, iamRole: true }, encryption: none }
        haproxy: { image: "haproxy:3.2", nodes: [a] }
        services:
          web: { image: "nginx:1.27", node: a, command: [a, b], volumes: ["one:/data", "two:/logs"], dependsOn: [] }
        """
    private static let shop = """
        \(head)Cluster
        name: shop
        extends: ../common/base.yaml
        secretsFile: shop.env
        dnsName: db.shop.example
        secrets: { replication: { file: replication } }
        clone: { mask: sql/mask.sql }
        backups: { storage: { s3: { bucket: shop } } }
        nodes: { a: { address: 10.0.0.1, privateAddress: 10.1.0.1 } }
        """
    private static let staging =
        "\(head)Cluster\nname: staging\nextends: shop.yaml\nclone: {}\nbackups: { storage: { s3: { bucket: staging } } }\n"
    private static let moved = "nodes: { a: { address: 10.0.0.2 } }\n"

    private static func reader(_ changes: [String: String]) -> BaseReader {
        let files = ["../common/base.yaml": base, "shop.yaml": shop].merging(changes) { $1 }
        return { path in
            files[path].map { .success(BaseFile(path: path, bytes: Array($0.utf8))) }
                ?? .failure(.init("does not exist"))
        }
    }

    private func decode(_ text: String, _ changes: [String: String] = [:]) -> Decoded {
        ManifestDecoder.decode(Array(text.utf8), file: "own.yaml", bases: Self.reader(changes))
    }

    private func errors(_ text: String, _ changes: [String: String] = [:]) -> [String] {
        decode(text, changes).problems.filter { $0.severity == .error }.map(\.description)
    }

    private func cluster(_ text: String) throws -> Desired {
        try #require(decode(text).clusters.first, "\(errors(text))")
    }

    private func merged(_ text: String) throws -> JSONValue {
        let printed = ManifestDecoder.mergedText(
            of: "staging", in: Array(text.utf8), file: "own.yaml", bases: Self.reader([:]))
        return try #require(YAMLStream.parse(Array((printed ?? "").utf8)).documents.first).json
    }

    @Test("it merges as Docker Compose does")
    func merging() throws {
        let all = try merged(
            Self.staging + Self.moved + """
                postgres: { configuration: { postgresql: { parameters: { work_mem: 4MB, jit: !reset null, timezone: UTC } } } }
                tls: !override { ca: managed, clients: require }
                services: { web: { nodes: [a], command: [c], volumes: ["three:/data", "four:/cache"] } }
                """)
        #expect(
            all["postgres"]?["configuration"]?.canonicalText
                == #"{"postgresql":{"parameters":{"timezone":"UTC","work_mem":"4MB"}}}"#)
        #expect(
            all["services"]?["web"]?.canonicalText
                == #"{"command":["c"],"dependsOn":[],"image":"nginx:1.27","nodes":["a"],"volumes":["three:/data","two:/logs","four:/cache"]}"#
        )
        #expect(all["tls"]?.canonicalText == #"{"ca":"managed","clients":"require"}"#)
    }

    @Test("each cluster gets its own secrets, and paths start where they were written")
    func secretsAndPaths() throws {
        let (shop, staging) = (try cluster(Self.shop), try cluster(Self.staging + Self.moved))
        for (desired, prefix) in [(shop, "SHOP_"), (staging, "STAGING_")] {
            #expect(
                desired.secrets == [
                    "superuser": .environment(prefix + "SUPERUSER_PASSWORD"),
                    "replication": prefix == "SHOP_"
                        ? .file("replication") : .environment("STAGING_REPLICATION_PASSWORD"),
                    "authority": .environment(prefix + "AUTHORITY_SECRET"),
                    "mail": .file("../common/mail"),
                ])
            #expect(desired.clone?.mask == "sql/mask.sql")
            #expect(desired.nodes[0].ssh.knownHosts == "../common/known_hosts")
            #expect(desired.nodes[0].ssh.identities == ["~/.ssh/id", "/key"])
        }
        #expect(
            [staging.secretsFile, staging.dnsName, staging.nodes[0].privateAddress] == [
                nil, nil, nil,
            ])
    }

    @Test("a cluster cannot take another one's name, servers or ports by accident")
    func identity() {
        #expect(
            errors(Self.staging).first
                == "own.yaml:4:10: error: nodes.a.address identifies the cluster in shop.yaml, and is not inherited; set it in this manifest, or remove its block with !reset"
        )
        #expect(decode("\(Self.head)Cluster\nextends: shop.yaml\n\(Self.moved)").clusters.isEmpty)
        #expect(
            errors(Self.staging + "nodes: { a: { address: 10.0.0.1 } }").contains {
                $0.contains("shop already uses port")
            })
        #expect(
            errors(Self.base + "\nsecretsFile: all.env")
                == [
                    "own.yaml:21:1: error: secretsFile identifies one cluster, so a base cannot have it; move it to that cluster's manifest"
                ])
    }

    /// Otherwise a copy of staging would be unmasked, or a production that extends staging would be disposable.
    @Test("a manifest that extends a clone has to say whether it is one")
    func clone() throws {
        let text = Self.staging.replacing("clone: {}\n", with: "") + Self.moved
        #expect(errors(text).first?.contains("clone identifies the cluster in shop.yaml") == true)
        #expect(try cluster(text + "clone: !reset null").clone == nil)
    }

    @Test("a base cannot give every cluster the same secret unless it says so")
    func commonSource() {
        #expect(
            errors(Self.base.replacing(", shared: true", with: "")).first?.contains(
                "secrets.mail would have the same value") == true)
    }

    @Test("an error names the file and the line where the value was written")
    func places() {
        let path = "../common/base.yaml"
        #expect(
            errors(
                Self.shop,
                [
                    path: Self.base.replacing(
                        "replicas: 0", with: "replicas: many")
                ]
            )
            .map { $0.prefix(74) } == [
                "../common/base.yaml:14:13: error: postgres.replicas is the string \"many\"; "
            ])
        let found = errors(
            Self.shop, [path: Self.base.replacing("node: a, command", with: "node: b, command")])
        #expect(
            found.count == 1 && found[0].hasPrefix("../common/base.yaml:20:")
                && found[0].contains("(as inherited by own.yaml)"))
        #expect(
            decode(Self.shop + "\npoolr: !reset null").problems.map(\.description).contains(
                "own.yaml:11:1: warning: poolr is reset, but no such key is inherited; correct or remove the key"
            ))
    }

    @Test("a cycle, an endless chain and a file of another kind are refused")
    func refusals() {
        let loop = "\(Self.head)Base\nextends: ./shop.yaml"
        #expect(
            errors(Self.staging, ["shop.yaml": loop]) == [
                #"shop.yaml:3:10: error: extends names "./shop.yaml", which closes a cycle: own.yaml extends shop.yaml extends shop.yaml"#
            ])
        let endless = ManifestDecoder.decode(Array(Self.staging.utf8), file: "own.yaml") {
            .success(BaseFile(path: $0, bytes: Array("\(Self.head)Base\nextends: x\($0)".utf8)))
        }
        #expect(
            endless.problems.map(\.found).allSatisfy { $0.hasSuffix("more than 10 files") }
                && endless.hasErrors)
        #expect(
            errors(Self.staging, ["shop.yaml": "password: hunter2"]) == [
                #"own.yaml:4:10: error: extends names "shop.yaml", which has neither kind: Base nor kind: Cluster"#
            ])
    }

    /// Splitting a manifest must not change its cluster, wherever the keys end up.
    @Test(
        "any split into a base and a cluster gives the same cluster, also when printed",
        arguments: 0..<12 as Range<UInt64>)
    func splits(seed: UInt64) throws {
        let bytes = try Files.read("manifests/lab-default.yaml")
        let whole = try #require(ManifestDecoder.decode(bytes, file: "own.yaml").clusters.first)
        var number = seed
        let own: Set = [
            "apiVersion", "kind", "name", "project", "secrets", "address", "bucket", "names",
        ]
        func split(_ node: YAMLNode) -> (base: YAMLNode?, own: YAMLNode?) {
            guard case .mapping(let entries) = node.content else {
                number = number &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                return [(node, nil), (nil, node), (node, node)][Int(number >> 33) % 3]
            }
            let parts = Dictionary(
                uniqueKeysWithValues: entries.map {
                    ($0.key, own.contains($0.key) ? (nil, $0.value) : split($0.value))
                })
            return (
                node.mappingValues { parts[$0.key]?.0 }, node.mappingValues { parts[$0.key]?.1 }
            )
        }
        let parts = split(try #require(YAMLStream.parse(bytes).documents.first))
        let text = ManifestTree(try #require(parts.own)).text + "extends: base.yaml\n"
        let files = [
            "base.yaml": "\(Self.head)Base\n" + ManifestTree(try #require(parts.base)).text
        ]
        #expect(decode(text, files).clusters == [whole], "\(errors(text, files))")
        let printed = ManifestDecoder.mergedText(
            of: whole.name, in: Array(text.utf8), file: "own.yaml", bases: Self.reader(files))
        #expect(decode(printed ?? "").clusters == [whole])
    }
}

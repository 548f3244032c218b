import Foundation
import TestProcesses
import Testing

/// compose finds its file by itself; here it had to be named each time.
@Suite("Where no manifest is named", .ownThreads)
struct PresentManifestTests {
    private func manifest(_ name: String) -> String {
        """
        apiVersion: matriarch/v1
        kind: Cluster
        name: \(name)
        nodes: { a: { address: 10.0.0.1 } }
        secrets: { superuser: { env: SUPERUSER }, replication: { env: REPLICATION } }
        etcd: { image: "quay.io/coreos/etcd:v3.5.16", members: { etcd: { node: a } } }
        postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: crm, replicas: 1 }

        """
    }

    /// - Parameter line: what is typed there after the program's name.
    private func typed(_ line: String, in folder: Folder) throws -> Running.Outcome {
        try Program.shell("cd \"$1\" && exec \"$0\" \(line)", folder.url.path)
    }

    @Test(
        "cluster.yaml of the present folder is meant, and what lacks is said where it is not there")
    func alone() throws {
        let folder = try Folder()
        for line in ["validate", "render", "plan -o plan.json"] {
            let outcome = try typed(line, in: folder)
            #expect(outcome.status == 64)
            #expect(
                outcome.errors == """
                    matriarch: no manifest was given, and the current directory has no cluster.yaml. \
                    Name the manifest after the command. To create one, see matriarch init --help

                    """)
        }
        _ = try folder.write(manifest("shop"), to: "cluster.yaml")
        #expect(try typed("validate", in: folder).output == "shop: valid (1 node, 2 members)\n")
        #expect(try typed("render --node a", in: folder).output.contains("# a:/opt/shop/"))
    }

    /// A cluster that the manifest does not have ends each before a server is asked.
    @Test(
        "its names can follow at once, and a word that may be a manifest is one as before",
        arguments: [
            ("restart haproxy", "shop"), ("restart postgres-1 haproxy", "shop"),
            ("rebuild postgres-2 --yes", "shop"), ("maintain a --done", "shop"),
            ("logs postgres-1", "shop"), ("run postgres-1 -- ls", "shop"),
            ("psql -- -c 'select 1'", "shop"), ("backup load shop.dump", "shop"),
            ("restart other.yaml haproxy", "bakery"), ("restart others haproxy", "bakery"),
            ("logs others", "bakery"), ("maintain others a", "bakery"),
        ])
    func names(line: String, cluster: String) throws {
        let folder = try Folder()
        _ = try folder.write(manifest("shop"), to: "cluster.yaml")
        _ = try folder.write(manifest("bakery"), to: "other.yaml")
        _ = try folder.write("", to: "shop.dump")
        let words = line.split(separator: " -- ", maxSplits: 1)
        let rest = words.count > 1 ? " -- \(words[1])" : ""
        let outcome = try Program.shell(
            "cd \"$1\" && mkdir others && cp other.yaml others && exec \"$0\" \(words[0])"
                + " --cluster none\(rest)", folder.url.path)
        #expect(
            outcome.errors.hasSuffix(
                "matriarch: no cluster is named none; the manifest has \(cluster)\n"),
            "\(outcome.errors)")
    }

    @Test(
        "a manifest that is misspelt is never another one",
        arguments: [
            ("stop prod", "prod"), ("stop prod.yaml", "prod.yaml"), ("psql prod", "prod"),
            ("restart prod.yaml haproxy", "prod.yaml"), ("maintain ./prod a", "./prod"),
        ])
    func misspelt(line: String, manifest name: String) throws {
        let folder = try Folder()
        _ = try folder.write(manifest("shop"), to: "cluster.yaml")
        let outcome = try typed(line, in: folder)
        #expect(outcome.status == 1)
        #expect(
            outcome.errors
                == "matriarch: \(name): cannot be read: No such file or directory\n")
    }

    @Test("a word that a command needs is asked for where there is a manifest, too")
    func lacking() throws {
        let folder = try Folder()
        _ = try folder.write(manifest("shop"), to: "cluster.yaml")
        for line in ["restart", "rebuild", "run -- ls", "backup load", "rebuild cluster.yaml"] {
            let outcome = try typed(line, in: folder)
            #expect(outcome.status == 64)
            #expect(outcome.errors.contains("missing expected argument"), "\(line)")
        }
    }

    @Test(
        "what other tools take after a command gets its counterpart",
        arguments: [
            (
                "apply cluster.yaml plan.json",
                "pass a saved plan with --plan: matriarch apply cluster.yaml --plan plan.json"
            ),
            (
                "apply --dry-run",
                "to preview the changes without applying them, run: matriarch plan"
            ),
            ("status cluster.yaml -o json", "for JSON output, use --format json"),
            ("history --json", "for JSON output, use --format json"),
        ])
    func options(line: String, advice: String) throws {
        let outcome = try typed(line, in: try Folder())
        #expect(outcome.status == 64)
        let usage = "Run 'matriarch \(line.prefix { $0 != " " }) --help' for usage."
        #expect(outcome.errors.hasSuffix("\nmatriarch: \(advice)\n\(usage)\n"))
    }
}

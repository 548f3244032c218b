import Foundation
import TestProcesses
import Testing

/// The files in examples/demo, which `make demo` uses where the lab cannot run.
@Suite("The demo on a recorded observation", .ownThreads)
struct RecordedDemoTests {
    private let remedy =
        "To revert an edit, run: git checkout examples/demo\n"
        + "To record the files again, run: make demo && cp .build/demo/recorded/* examples/demo"

    @Test("the manifest and the observation have no drift")
    func isCurrent() throws {
        let outcome = try Program.shell(
            #"cd "$1" && "$0" plan cluster.yaml --observed observation.json --without-secrets --detailed-exitcode"#,
            Checkout.root.appending(path: "examples/demo").path)
        #expect(
            outcome.status == 0 && outcome.output.contains("No changes"), "\(outcome.text)\(remedy)"
        )
    }

    @Test("README's trial plans the rolling update of its picture")
    func trial() throws {
        let page = try String(
            contentsOf: Checkout.root.appending(path: "README.md"), encoding: .utf8)
        let lines = try #require(
            page.firstMatch(of: #/(sed .*)\n +\.build/debug/matriarch (plan .*)/#))
        let folder = try Folder()
        let outcome = try Program.shell(
            #"cd "$1" && mkdir .build && ln -s "$2/examples" . && \#(lines.1) && "$0" \#(lines.2)"#,
            folder.url.path, Checkout.root.path)
        #expect(
            outcome.output.contains("3 to change, 0 to remove · 1 switchover"), "\(outcome.text)")
    }

    private static let newAddresses = "s/172.30.0.1/172.31.0.1/"
    private static let manyCPUs =
        "s/resources: { sharedMemory/resources: { cpus: 64.5, sharedMemory/"

    @Test(
        "a change to every server is listed once",
        arguments: [
            ("$a firewall: { clients: [10.9.0.0/16] }", ["~ firewall "]),
            (
                newAddresses,
                [
                    "~ certificates ", "valid for 5 years", "~ haproxy ", "~ pooler ",
                    "haproxy.cfg follows the changes to the members",
                    "on node-2: ports  172.30.0.12:6432:6432", "access lost: haproxy on",
                    "access lost: each of postgres-", "[certificate-name-missing]",
                ]
            ),
            (
                manyCPUs,
                [
                    "is limited to cpus: 64.5", "[server-lacks-resource]",
                    "it needs 64.5 CPUs, but its server has ",
                ]
            ),
            ("s/replicas: 2/replicas: 1/", ["haproxy.cfg follows the changes to the members"]),
            (
                "/^haproxy:/a\\  ports: { write: 6000, read: 6001 }",
                ["haproxy.ports.write  5000 → 6000", "haproxy.ports.read  5001 → 6001"]
            ),
        ])
    func grouped(edit: String, phrases: [String]) throws {
        let folder = try Folder()
        let outcome = try Program.shell(
            #"cd "$1" && sed "$3" "$2/cluster.yaml" > cluster.yaml && "$0" plan cluster.yaml --observed "$2/observation.json" --without-secrets"#,
            folder.url.path, Checkout.root.appending(path: "examples/demo").path, edit)
        for phrase in phrases {
            #expect(outcome.output.ranges(of: phrase).count == 1, "\(phrase)\n\(outcome.text)")
        }
        #expect(!outcome.output.contains("(differs)"), "\(outcome.text)")
    }

    @Test("a port that was edited in haproxy.cfg is not named as a change of the manifest")
    func editedProxyPort() throws {
        let folder = try Folder()
        let edit =
            #"s/"ports.write" : "5000"/"ports.write" : "5900", "edited" : "true"/;"#
            + #"/\/\(haproxy.cfg\|write.ini\)" :/{n;s/: "..../: "0000/}"#
        let outcome = try Program.shell(
            #"cd "$1" && sed "$3" "$2/observation.json" > edited.json && "$0" plan "$2/cluster.yaml" --observed edited.json --without-secrets"#,
            folder.url.path, Checkout.root.appending(path: "examples/demo").path, edit)
        #expect(outcome.output.contains("pooler/write.ini"), "\(outcome.text)")
        #expect(!outcome.output.contains("5900 → 5000"), "\(outcome.text)")
    }

    @Test("shows an update, a new replica, a refusal and an HTML plan, and applies nothing")
    func demo() throws {
        let folder = try Folder()
        let outcome = try Program.shell(
            #"cd "$1" && NO_COLOR=1 MATRIARCH="$0" "$2/scripts/demo-recorded""#, folder.url.path,
            Checkout.root.path)
        #expect(outcome.status == 0, "\(outcome.text)")
        #expect(
            outcome.output.matches(of: /(?m)^Plan(?::| blocked).*/).map(\.0) == [
                "Plan: 0 to add, 3 to change, 0 to remove · 1 switchover · write pause expected",
                "Plan: 1 to add, 5 to change, 0 to remove · 1 switchover · write pause expected",
                "Plan blocked",
            ], "\(remedy)")
        #expect(outcome.output.contains("PostgreSQL cannot be downgraded"))
        #expect(outcome.output.contains("Nothing was applied"))
        let page = try String(
            contentsOf: folder.url.appending(path: ".build/demo-plan/plan.html"), encoding: .utf8)
        #expect(page.contains("spilo-17:4.0-p3") && page.contains("</html>"))
    }
}

import TestCluster
import Testing

@testable import Core

@Suite("A cluster's own terms in a policy")
struct PolicyScopeTests {
    private static let loose = "apply: { harmless: now, replicaRestart: now, writePause: now }"
    private static let scope =
        "scope: { servers: [10.0.0.11, 10.0.0.12, 10.0.0.13], env: [A, B*], files: [/etc/crm/*] }"

    private func policy(_ usual: String, crm own: String...) throws -> Policy {
        try Policy(terms: "\(usual)\nclusters: { crm: { \(own.joined(separator: ", ")) } }")
    }

    /// The manifest of a test cluster could name the servers and secrets of any other cluster.
    @Test("looser terms must not apply without a scope", arguments: ["{ repair: now }", "never"])
    func withoutScope(usual: String) throws {
        let (update, policy) = (
            try WatchedCase.update(), try policy("apply: \(usual)", crm: Self.loose)
        )
        let ruling = try update.ruling(policy)
        #expect(ruling.state == .approval && ruling.part == nil)
        #expect(
            policy.terms(of: update.desired).restriction
                == "clusters.crm has no scope, so its looser settings (harmless, replicaRestart, writePause) are"
                + " limited by the policy's defaults. List the cluster's servers and secret sources under"
                + " clusters.crm.scope."
        )
    }

    @Test("repairs and stricter terms need no scope")
    func unrestricted() throws {
        let desired = try WatchedCase.update().desired
        let repairs = try policy("apply: never", crm: "apply: { repair: now }").terms(of: desired)
        #expect(repairs.needs(of: .repair).isEmpty && repairs.restriction == nil)
        let stricter = try policy(Self.loose, crm: "apply: { writePause: window }").terms(
            of: desired)
        #expect(stricter.needs(of: .writePause) == [.window] && stricter.restriction == nil)
    }

    @Test("without a scope, steps in a window of the cluster's own need an approval")
    func windows() throws {
        let desired = try WatchedCase.update().desired
        let usual = "apply: { repair: window, harmless: window }\nwindows: { allow: Tue }"
        let own = "windows: { allow: Mon }"
        let terms = try policy(usual, crm: own).terms(of: desired)
        // Approved steps, repairs and restore tests still have their window.
        #expect(terms.windows.isOpen(at: WatchedCase.now) && terms.needs(of: .repair) == [.window])
        #expect(terms.needs(of: .harmless) == [.approval, .window])
        #expect(
            try policy(usual, crm: own, Self.scope).terms(of: desired).needs(of: .harmless)
                == [.window])
    }

    @Test("an entry that renews certificates must do so without a scope, too")
    func renewal() throws {
        let terms = try policy("apply: never", crm: "apply: { harmless: now }")
            .terms(of: try WatchedCase.update().desired)
        #expect(terms.needs(of: .harmless) == [.approval] && terms.needsOfRenewal.isEmpty)
    }

    @Test("a command that the scope does not list must not run")
    func commands() throws {
        let policy = try policy("secretCommands: true", crm: "scope: { commands: [cat a] }")
        #expect(policy.refusal(ofCommandsIn: ["app": .command(["cat", "a"])], of: "crm") == nil)
        #expect(
            policy.refusal(ofCommandsIn: ["app": .command(["cat", "b"])], of: "crm")
                == "the secret app comes from a command that the policy does not list. Add"
                + " the command to clusters.crm.scope.commands")
    }

    @Test("looser terms apply only while the manifest stays inside the scope")
    func scoped() throws {
        let policy = try policy("apply: { repair: now }", crm: Self.loose, Self.scope)
        var inside = try WatchedCase.update()
        inside.desired.secrets = [
            "superuser": .file("/etc/crm/a"), "replication": .environment("B_2"),
        ]
        #expect(try inside.ruling(policy).state == .applying)
        let edits: [(String, (inout Desired) -> Void)] = [
            ("servers: 10.0.0.14", { $0.nodes[0].address = "10.0.0.14" }),
            ("servers: 10.0.0.11:2222", { $0.nodes[0].ssh.port = 2222 }),
            ("servers: gate", { $0.nodes[0].ssh.jump = "gate" }),
            ("hostKeys: SHA256:x", { $0.nodes[0].ssh.fingerprint = "SHA256:x" }),
            ("hostKeys: /hosts", { $0.nodes[0].ssh.knownHosts = "/hosts" }),
            ("env: A_2", { $0.secrets["superuser"] = .environment("A_2") }),
            (
                "files: /etc/crm/../shop/a",
                { $0.secrets["superuser"] = .file("/etc/crm/../shop/a") }
            ),
            ("commands: cat a", { $0.secrets["superuser"] = .command(["cat", "a"]) }),
        ]
        for (excess, edit) in edits {
            var desired = inside.desired
            edit(&desired)
            let terms = policy.terms(of: desired)
            #expect(terms.needs(of: .harmless) == [.approval] && terms.needs(of: .repair).isEmpty)
            #expect(
                terms.restriction
                    == "Only repairs are applied without an approval, because the manifest uses"
                    + " entries that are not listed in the policy's clusters.crm.scope"
                    + " (\(excess)).")
        }
    }

    /// A freeze under a misspelled name was ignored.
    @Test("terms for a cluster that no manifest declares must be reported")
    func unmatched() throws {
        let policy = try policy(Self.loose, crm: "apply: never")
        #expect(policy.unmatchedEntries(among: ["crm", "shop"]) == nil)
        #expect(
            policy.unmatchedEntries(among: ["shop"])
                == "the policy has settings for crm, but no manifest declares such a"
                + " cluster. The controller"
                + " applies only repairs until the name is corrected or removed")
    }
}

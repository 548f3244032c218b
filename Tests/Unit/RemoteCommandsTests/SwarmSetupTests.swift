import Foundation
import TestProcesses
import Testing

@testable import Core

@Suite("Preparing a swarm member", .ownThreads)
struct SwarmSetupTests {
    /// The first word is what `docker info` says of the swarm; empty: dockerd is down, and its state file tells.
    @Test(
        "live-restore must not be turned on, as dockerd would not start again",
        arguments: ["active", "locked", "", "inactive"])
    func liveRestore(state: String) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "swarm-\(UUID())")
        try FileManager.default.createDirectory(
            at: folder.appending(path: "swarm"), withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try Data().write(to: folder.appending(path: "swarm/docker-state.json"))
        let settings = folder.appending(path: "daemon.json")
        try Data("{ \"data-root\": \"\(folder.path)\" }\n".utf8).write(to: settings)
        try writeProgram(
            "#!/bin/sh\ncase $3 in *Swarm*) echo '\(state)' ;; *) echo false ;; esac\n",
            to: folder.appending(path: "docker"))
        // The functions keep the script away from this machine's own docker.
        let script =
            Prelude.text + ServerSetup().script + """
                settings='\(settings.path)'
                mkdir() { :; }; dockerd() { :; }; pidof() { return 1; }
                has_live_restore || echo planned
                make_live_restore
                ! grep -q live-restore "$settings" || echo written
                """
        let outcome = try Running(
            ["sh", "-c", script], environment: ["PATH": "\(folder.path):/usr/bin:/bin"]
        ).end()
        #expect(outcome.status == 0)
        #expect(outcome.text == (state == "inactive" ? "planned\nwritten\n" : ""))
    }
}

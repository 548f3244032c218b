@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Nobody else on a server leads what is written elsewhere", .ownThreads)
struct TrustedPathTests {
    let scratch: Scratch
    let project: Project

    init() throws {
        scratch = try Scratch()
        project = Project(name: "crm", directory: "\(scratch.path)/srv/crm")
    }

    /// Prepares the scratch folder, then runs the command.
    private func run(
        _ command: Command, after preparing: String, in shell: Shell
    ) throws -> Shell.Answer {
        var script = command.script
        script.text = "cd '\(scratch.path)'\numask 022\n\(preparing)\n" + script.text
        return try shell.run(script)
    }

    private func write(_ path: String = "env/a.env") throws -> Command {
        try .writeFiles(
            [FileSpec(path: path, content: ResolvedText("x"), mode: 0o600)], in: project)
    }

    private static let done = Shell.Answer(status: 0, output: "", errors: "")

    @Test("every script that writes refuses a directory that others can write")
    func all() throws {
        let file = FileSpec(
            path: "haproxy/haproxy.cfg", content: ResolvedText("x"), readers: [.haproxy])
        let limit = Duration.seconds(60)
        let commands: [Command] = [
            try .makeDirectory(project), try write(),
            try .removeFiles(["a"], in: project),
            try .keepAside(moving: ["a"], copying: ["a"], in: project),
            try .composeUp("rest", in: project, recreating: true, grace: limit, limit: limit),
            try .load([file], of: "haproxy", containers: ["haproxy": "4f1c"], in: project),
            try HistoryCommands.append(.object([:]), in: project),
            try LockCommands.hold(by: "a-1", saying: "{}", in: project),
        ]
        for command in commands {
            let answer = try run(
                command, after: "mkdir -p srv/crm; chmod 777 srv/crm",
                in: Shell(arguments: ["/bin/sh"]))
            #expect(answer.status == 77, "\(command.summary)")
            #expect(
                answer.errors.hasSuffix(
                    " (owner \(NSUserName()), mode 777): other users could replace files there, so "
                        + "nothing was done. Run: chmod go-w \(project.directory)\n"),
                "\(command.summary): \(answer.errors)")
            #expect(try scratch.names() == ["srv", "srv/crm"], "\(command.summary)")
        }
    }

    @Test(
        "what others can write on the way is refused, and /tmp is not", arguments: Shell.different)
    func modes(shell: Shell) throws {
        for (mode, place) in [("777", "srv"), ("1777", "srv/crm"), ("757", "srv/crm/env")] {
            let answer = try run(
                try write(), after: "rm -rf srv; mkdir -p srv/crm/env; chmod \(mode) \(place)",
                in: shell)
            #expect(
                answer
                    == Shell.Answer(
                        status: 77, output: "",
                        errors: "\(scratch.path)/\(place) is writable by other users (owner "
                            + "\(NSUserName()), mode \(mode)): other users could replace files "
                            + "there, so nothing was done. Run: chmod go-w \(scratch.path)/\(place)\n"
                    ))
            #expect(try !scratch.names().contains("srv/crm/env/a.env"))
        }
        for way in ["rm -rf srv; mkdir srv; chmod 1777 srv; mkdir srv/crm", "chmod 775 srv/crm"] {
            #expect(try run(try write(), after: way, in: shell) == Self.done)
        }
        let new = try run(
            try .makeDirectory(project), after: "rm -rf srv; mkdir srv; chmod 1777 srv", in: shell)
        #expect(new == Self.done)
    }

    /// Only root can give files away.
    @Test(
        "what belongs to another user is refused, links too; the login user's own is not",
        .needsRoot, arguments: Shell.different)
    func owners(shell: Shell) throws {
        func refusal(_ place: String, _ mode: String) -> Shell.Answer {
            Shell.Answer(
                status: 77, output: "",
                errors: "\(scratch.path)/\(place) belongs to nobody (mode \(mode)): other users "
                    + "could replace files there, so nothing was done. If nobody may use sudo, "
                    + "log in as nobody with ssh.sudo. Or run: chown root "
                    + "\(scratch.path)/\(place)\n")
        }
        let theirs = "rm -rf srv good; mkdir -p srv/crm; chown nobody srv/crm"
        #expect(try run(try write(), after: theirs, in: shell) == refusal("srv/crm", "755"))
        // What sudo tells of the login.
        let login = "SUDO_UID=$(id -u nobody) SUDO_USER=nobody; export SUDO_UID SUDO_USER"
        #expect(try run(try write(), after: "\(theirs); \(login)", in: shell) == Self.done)
        let link =
            "rm -rf srv good; mkdir srv good good/crm; chmod 1777 srv; ln -s ../good/crm srv/crm"
        #expect(try run(try write(), after: link, in: shell) == Self.done)
        #expect(try scratch.names().contains("good/crm/env/a.env"))
        #expect(
            try run(try write(), after: "\(link); chown -h nobody srv/crm", in: shell)
                == refusal("srv/crm", "777"))
        #expect(
            try run(try write(), after: "\(link); chown nobody good", in: shell)
                == refusal("good", "755"))
        let open = "rm -rf srv good; mkdir srv good; chmod 1777 good; ln -s ../good/ srv/crm"
        #expect(
            try run(try write(), after: open, in: shell).errors.hasPrefix(
                "\(scratch.path)/good is writable by other users (owner root, mode 1777)"))
        let inner = "rm -rf srv good; mkdir -p srv/crm good; ln -s ../../good srv/crm/env"
        #expect(
            try run(try write(), after: "\(inner); chown -h nobody srv/crm/env", in: shell)
                == refusal("srv/crm/env", "777"))
        // A group that has others.
        let group = "rm -rf srv good; mkdir -p srv/crm; chgrp nogroup srv/crm; chmod 775 srv/crm"
        #expect(
            try run(try write(), after: group, in: shell).errors.hasPrefix(
                "\(scratch.path)/srv/crm is writable by other users (owner root, mode 775)"))
    }
}

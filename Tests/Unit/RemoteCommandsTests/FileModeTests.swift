@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Who may read what is written on a node", .ownThreads)
struct FileModeTests {
    @Test(
        "nobody else can read a secret while it is written, whatever the login's umask",
        arguments: Shell.different)
    func whileWritten(shell: Shell) throws {
        let scratch = try Scratch()
        try scratch.program("head", "find . -printf '%m %p\\n' >> seen\nexec /usr/bin/head \"$@\"")
        let path = "\(scratch.path)/project"
        let project = Project(name: "crm", directory: path)
        let write = try Command.writeFiles(
            [
                FileSpec(path: "compose.yaml", content: ResolvedText("services: {}\n")),
                FileSpec(
                    path: "env/rest.env",
                    content: ResolvedText(sensitive: Secret("K=\"s3cret\"\n")),
                    mode: 0o600),
                FileSpec(
                    path: "env/auth.env",
                    content: ResolvedText(sensitive: Secret("K=\"s3cret\"\n")),
                    mode: 0o600),
            ], in: project)
        var script = write.script
        script.text =
            "umask 000\n(\n" + (try Command.makeDirectory(project)).script.text + ")\n"
            + write.script.text
        #expect(
            try shell.run(script, path: scratch.path)
                == Shell.Answer(status: 0, output: "", errors: ""))
        let seen = try scratch.text("project/seen").split(separator: "\n")
        let temporaries = seen.filter { $0.contains(".matriarch-") }
        // The whole input, and each of the three files beside its place.
        #expect(temporaries.count >= 6)
        for line in temporaries where !line.contains(".compose.yaml.") {
            let isFolder = line.split(separator: "/").count == 2 && line.contains(" ./.matriarch-")
            #expect(line.hasPrefix(isFolder ? "700 " : "600 "), "\(line)")
        }
        for line in seen where line.hasSuffix(" ./env") { #expect(line == "700 ./env") }
        #expect(try scratch.mode("project") == 0o755)
        #expect(try scratch.mode("project/env") == 0o700)
        #expect(try scratch.mode("project/env/rest.env") == 0o600)
        #expect(try scratch.mode("project/env/auth.env") == 0o600)
        #expect(try scratch.mode("project/compose.yaml") == 0o644)
    }

    /// Postgres' user in the containers has the number of an account of the server, which read the store's keys.
    @Test(
        "only root may reach what a container mounts, and what is mounted already must stay the same",
        .needsRoot, arguments: Shell.different)
    func enclosed(shell: Shell) throws {
        let scratch = try Scratch()
        let project = Project(name: "crm", directory: scratch.path)
        func write(_ files: [FileSpec]) throws {
            let answer = try shell.run(try Command.writeFiles(files, in: project).script)
            #expect(answer == Shell.Answer(status: 0, output: "", errors: ""))
        }
        /// Who can read the keys, of all accounts but root.
        func readers() throws -> Set<Substring> {
            let script = """
                cd '\(scratch.path)'
                while IFS=: read -r _ _ number group _; do
                  [ "$number" = 0 ] || ! setpriv --reuid "$number" --regid "$group" --clear-groups \
                    grep -q s3cret backups/store.env 2> /dev/null || echo "$number"
                done < /etc/passwd
                """
            let answer = try shell.run(Script(script, limit: .seconds(60)))
            return Set(answer.output.split(separator: "\n"))
        }
        // The account `nobody`, and the files as older versions left them.
        let owner = "65534"
        let keys = FileSpec(
            path: "backups/store.env",
            content: ResolvedText(sensitive: Secret("# \(FileSpec.signature)\nKEY=s3cret\n")),
            mode: 0o400, owner: "\(owner):0")
        try write([keys])
        #expect(try readers() == [Substring(owner)])
        let folder = try scratch.number("backups")

        let about = FileSpec(
            path: Backups.enclosure, content: ResolvedText("# about\n"), mode: 0o600,
            encloses: ["backups"])
        for files in [[about], [keys], [about, keys]] {
            try write(files)
            #expect(try readers() == [])
            #expect(try scratch.number("root-only/backups") == folder)
            #expect(try scratch.number("backups/store.env") != nil)
        }
        // What the container sees of it.
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755], ofItemAtPath: scratch.path + "/root-only")
        #expect(try readers() == [Substring(owner)])
    }

    /// Who read dumps there could not any more. And docker had made the folder anew before the link was there.
    @Test(
        "a folder with files of others must stay where it is, and any other one become a link",
        arguments: Shell.different)
    func shared(shell: Shell) throws {
        for isShared in [true, false] {
            let scratch = try Scratch()
            let folder = scratch.path + "/project/backups"
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: true)
            let own = ResolvedText("# \(FileSpec.signature)\n")
            try scratch.write(own.reveal(), to: "project/backups/archive")
            if isShared { try scratch.write("rows", to: "project/backups/crm.dump") }
            try scratch.program("mv", "/usr/bin/mv \"$@\" || exit\n[ -e backups ] || mkdir backups")
            let about = FileSpec(
                path: Backups.enclosure, content: own, mode: 0o600, encloses: ["backups"])
            let write = try Command.writeFiles(
                [about, FileSpec(path: "backups/restore", content: own)],
                in: Project(name: "crm", directory: scratch.path + "/project"))
            #expect(
                try shell.run(write.script, path: scratch.path)
                    == Shell.Answer(status: 0, output: "", errors: ""))
            let link = try? FileManager.default.destinationOfSymbolicLink(atPath: folder)
            #expect(link == (isShared ? nil : "root-only/backups"))
            for name in ["archive", "restore"] {
                #expect(try scratch.text("project/backups/\(name)") == own.reveal())
            }
        }
    }
}

extension Scratch {
    /// By which the system knows a file, whatever leads there.
    fileprivate func number(_ name: String) throws -> UInt64? {
        let file = url.appending(path: name).resolvingSymlinksInPath().path
        return try FileManager.default.attributesOfItem(atPath: file)[.systemFileNumber] as? UInt64
    }
}

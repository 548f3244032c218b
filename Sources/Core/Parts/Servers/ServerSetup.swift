/// What `prepare` gives to a server with Debian or Ubuntu: a table of things that it may lack.
package struct ServerSetup: Hashable, Sendable {
    /// Who may log in as the user `matriarch`, and who as `matriarch-look`.
    var keys: [PublicKey]
    var lookingKeys: [PublicKey]
    var project: Project

    package init(for project: Project, keys: [PublicKey] = [], lookingKeys: [PublicKey] = []) {
        (self.project, self.keys, self.lookingKeys) = (project, keys, lookingKeys)
    }

    /// One row. `server_setup.sh` has `has_NAME`, which only reads, and `make_NAME`.
    struct Need: Hashable, Sendable {
        var name: String
        /// What its step does.
        var act: String
        var cause: String
    }

    /// In the order of their steps.
    var needs: [Need] {
        var needs = [
            Need(
                name: "tools", act: "install curl, nftables, iproute2 and sudo",
                cause: "Matriarch looks and closes ports with these"),
            Need(
                name: "docker", act: "install docker and compose",
                cause: "it has no docker with compose 2.8 or later"),
            Need(
                name: "restore", act: "let containers outlive dockerd",
                cause: "a restart of docker would stop Postgres"),
            Need(
                name: "boot", act: "start docker, now and at boot",
                cause: "containers would not come back after a reboot"),
            Need(
                name: "limits", act: "limit swapping, unwritten data and the journal",
                cause: "Postgres would wait for the disk"),
            Need(
                name: "time", act: "follow a time server",
                cause: "certificates and backups go by its clock"),
            Need(
                name: "updates", act: "turn on security updates, but not for docker",
                cause: "no update may restart Postgres by itself"),
            Need(
                name: "folder", act: "create \(project.directory)",
                cause: "the project's files belong to root"),
        ]
        if !keys.isEmpty {
            needs.append(
                Need(
                    name: "user", act: "let \(Self.words(keys)) log in as matriarch, with sudo",
                    cause: "--key names it"))
        }
        if !lookingKeys.isEmpty {
            needs.append(
                Need(
                    name: "look", act: "let \(Self.words(lookingKeys)) look as matriarch-look",
                    cause: "--look-key names it"))
        }
        return needs
    }

    private static func words(_ keys: [PublicKey]) -> String {
        keys.map(\.fingerprint).joined(separator: ", ")
    }

    /// What a server says of itself.
    package struct Answer: Equatable, Sendable {
        /// Names of needs, and `debian`, `root` or `systemd`.
        var lacks: Set<String>
    }

    /// The script's functions, and what they work with.
    func script() throws(UnquotableText) -> String {
        """
        directory=\(try ShellWord.quote(project.directory))
        keys=\(ShellWord.quoted(keys.map(\.line).joined(separator: "\n")))
        looking=\(ShellWord.quoted(lookingKeys.map(\.line).joined(separator: "\n")))
        \(String(decoding: PackageResources.server_setup_sh, as: UTF8.self))

        """
    }

    func question(on node: NodeName) -> Question<Answer> {
        let names = ["debian", "root", "systemd"] + needs.map(\.name)
        return Question(on: node, within: .seconds(60)) { output in
            let lines = String(decoding: output.prefix(4096), as: UTF8.self).split(separator: "\n")
            guard lines.last == "asked" else {
                throw AnswerProblem(
                    asked: "what it lacks", saw: output, expected: "“asked” at its end")
            }
            return Answer(lacks: Set(lines.map(String.init)).intersection(names))
        } script: {
            try script() + """
                for need in \(names.joined(separator: " ")); do "has_$need" > /dev/null 2>&1 || echo "$need"; done
                echo asked

                """
        }
    }
}

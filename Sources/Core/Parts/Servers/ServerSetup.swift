/// What `prepare` gives to a server with Debian or Ubuntu: a table of things that it may lack.
package struct ServerSetup: Hashable, Sendable {
    /// Who may log in as the user `matriarch`, and who as `matriarch-look`.
    var keys: [PublicKey]
    var lookingKeys: [PublicKey]

    package init(keys: [PublicKey] = [], lookingKeys: [PublicKey] = []) {
        (self.keys, self.lookingKeys) = (keys, lookingKeys)
    }

    /// One row. `server_setup.sh` has `has_NAME`, which only reads, and `make_NAME`.
    struct Need: Hashable, Sendable {
        var name: String
        /// What its step does.
        var act: String
        var cause: String
        /// As the script has it.
        var word: String { name.replacing("-", with: "_") }
    }

    /// In the order of their steps.
    var needs: [Need] {
        var needs = [
            Need(
                name: "tools", act: "install",
                cause:
                    "at least one of curl, nftables, iproute2, sudo and ca-certificates is missing"),
            Need(
                name: "docker", act: "install",
                cause: "docker with compose 2.8 or later is not installed"),
            Need(
                name: "live-restore", act: "turn on",
                cause: "a restart of docker would stop PostgreSQL"),
            Need(
                name: "boot", act: "start docker",
                cause: "containers would not come back after a reboot"),
            Need(
                name: "handover", act: "install",
                cause: "a reboot would pause writes until the leader lock has expired"),
            Need(
                name: "late-address", act: "allow",
                cause: "containers would stay down if an address appears after docker has started"),
            Need(
                name: "limits", act: "set",
                cause:
                    "Matriarch's limits for swapping, dirty pages and the journal size are not set"),
            Need(
                name: "clock", act: "synchronize with a time server",
                cause: "certificates and backups depend on an accurate clock"),
            Need(
                name: "updates", act: "turn on",
                cause: "security updates should be installed automatically, except for docker"),
        ]
        if !keys.isEmpty {
            needs.append(
                Need(
                    name: "user", act: "authorize keys for the user matriarch",
                    cause: "access with sudo: \(Self.words(keys))"
                ))
        }
        if !lookingKeys.isEmpty {
            needs.append(
                Need(
                    name: "viewer", act: "authorize keys for the user matriarch-look",
                    cause: "read-only access: \(Self.words(lookingKeys))"))
        }
        return needs
    }

    private static func words(_ keys: [PublicKey]) -> String {
        keys.map(\.fingerprint).joined(separator: ", ")
    }

    /// What a server says of itself.
    package struct Answer: Equatable, Sendable {
        /// Words of needs, and `debian`, `root`, `systemd`, `standalone` (lacking on a swarm member) or `unconfined`
        /// (lacking where Docker is a snap).
        var lacks: Set<String>
    }

    /// The script's functions, and what they work with.
    var script: String {
        """
        keys=\(ShellWord.quoted(keys.map(\.line).joined(separator: "\n")))
        looking=\(ShellWord.quoted(lookingKeys.map(\.line).joined(separator: "\n")))
        handover=\(ShellWord.quoted(String(decoding: PackageResources.handover_sh.dropLast(), as: UTF8.self)))
        \(LateAddresses.test)
        \(String(decoding: PackageResources.server_setup_sh, as: UTF8.self))

        """
    }

    func question(on node: NodeName) -> Question<Answer> {
        let names = ["debian", "root", "systemd", "standalone", "unconfined"] + needs.map(\.word)
        return Question(on: node, within: .seconds(60)) { output in
            let lines = String(decoding: output.prefix(4096), as: UTF8.self).split(separator: "\n")
            guard lines.last == "asked" else {
                throw AnswerProblem(
                    asked: "the prerequisite check", saw: output,
                    expected: "“asked” as the last line")
            }
            return Answer(lacks: Set(lines.map(String.init)).intersection(names))
        } script: {
            script + """
                for need in \(names.joined(separator: " ")); do "has_$need" > /dev/null 2>&1 || echo "$need"; done
                echo asked

                """
        }
    }
}

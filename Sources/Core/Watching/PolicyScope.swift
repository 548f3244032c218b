extension Policy {
    /// The servers and secret sources that belong to one cluster (`docs/decisions/0028`).
    ///
    /// A manifest chooses its own name, so the name alone must not select looser terms.
    struct Scope: Sendable {
        private enum List: String, CaseIterable { case servers, hostKeys, env, files, commands }

        private let patterns: [List: [String]]

        static let key = Key(
            "scope",
            .object(
                ObjectShape(
                    keys: List.allCases.map {
                        Key($0.rawValue, .list(of: .text(.argument), atLeast: 0))
                    })))

        init(_ view: View) {
            patterns = List.allCases.reduce(into: [:]) { $0[$1] = view[$1.rawValue].texts }
        }

        /// What the manifest uses and the scope does not list, each as `list: value`.
        func excess(of desired: Desired) -> [String] {
            let outside = Self.uses(of: desired).filter { list, value in
                !(patterns[list] ?? []).contains { Self.matches(value, $0, in: list) }
            }
            return Set(outside.map { "\($0.rawValue): \($1)" }).sorted()
        }

        func lists(command words: [String]) -> Bool {
            patterns[.commands]?.contains(words.joined(separator: " ")) == true
        }

        private static func matches(_ value: String, _ pattern: String, in list: List) -> Bool {
            guard [.env, .files].contains(list), pattern.hasSuffix("*") else {
                return value == pattern
            }
            return value.utf8.starts(with: pattern.utf8.dropLast())
                && !value.utf8.split(separator: UInt8(ascii: "/")).contains {
                    $0.elementsEqual("..".utf8)
                }
        }

        private static func uses(of desired: Desired) -> [(List, String)] {
            var uses: [(List, String)] = []
            for node in desired.nodesOfAllSites {
                let ssh = node.ssh
                let port = ssh.port.flatMap { $0 == 22 ? nil : ":\($0)" } ?? ""
                uses += [node.address + port, ssh.jump].compactMap(\.self).map { (.servers, $0) }
                // Root on a listed server could forward its SSH port to another cluster's server. Only the host
                // key tells the two apart, so the manifest may not choose that key.
                uses += [ssh.fingerprint, ssh.knownHostsIdentity ?? ssh.knownHosts]
                    .compactMap(\.self).map { (.hostKeys, $0) }
            }
            if let file = desired.secretsFile { uses.append((.files, file)) }
            for source in desired.neededSecrets.values {
                switch source {
                case .environment(let name): uses.append((.env, name))
                case .file(let path): uses.append((.files, path))
                case .command(let words): uses.append((.commands, words.joined(separator: " ")))
                }
            }
            return uses
        }
    }

    /// The terms for a manifest. Those that are looser than the default apply only inside the cluster's scope.
    /// `repair` always applies as written: a repair brings nothing from the manifest to a server.
    func terms(of desired: Desired) -> Terms {
        let name = desired.name
        guard var terms = clusters[name] else { return usual }
        guard terms.answers != nil else { return terms }
        terms.renewal = terms.needsOfRenewal
        let (written, changes) = (terms, Kind.allCases.filter { $0 != .repair })
        if let scope = scopes[name] {
            let excess = scope.excess(of: desired)
            guard !excess.isEmpty else { return terms }
            for kind in changes {
                terms.answers?[kind] = written.needs(of: kind).union([.approval])
            }
            terms.restriction =
                "Only repairs are applied without an approval, because the manifest uses"
                + " entries that are not listed in the policy's clusters.\(name).scope"
                + " (\(excess.abridged))."
            return terms
        }
        // What needs an approval is safe at any time: the approver has read the manifest.
        let unattended = changes.filter { !written.needs(of: $0).contains(.approval) }
        var looser: [String] = []
        for kind in unattended where !usual.needs(of: kind).isSubset(of: written.needs(of: kind)) {
            terms.answers?[kind] = written.needs(of: kind).union(usual.needs(of: kind))
            looser.append(kind.rawValue)
        }
        let timed = unattended.filter { usual.needs(of: $0) == [.window] }
        let (own, general) = (written.windows.allow.map(\.text), usual.windows.allow.map(\.text))
        if !timed.isEmpty, !general.isEmpty, !Set(own).isSubset(of: general) {
            for kind in timed { terms.answers?[kind]?.insert(.approval) }
            looser.append("windows.allow")
        }
        guard !looser.isEmpty else { return terms }
        terms.restriction =
            "clusters.\(name) has no scope, so its looser settings (\(looser.joined(separator: ", "))) are"
            + " limited by the policy's defaults. List the cluster's servers and secret sources under"
            + " clusters.\(name).scope."
        return terms
    }

    /// Why the controller does not run a command among these secret sources; `nil`: it may run all of them.
    /// A command runs before any plan exists, so asking for an approval of the plan would come too late.
    package func refusal(
        ofCommandsIn sources: [SecretName: SecretSource], of cluster: ClusterName
    ) -> String? {
        for case (let name, .command(let words)) in sources.sorted(by: { $0.key < $1.key }) {
            if !runsSecretCommands {
                return
                    "the secret \(name) comes from a command, which requires"
                    + " secretCommands: true in the policy. Read the secret from an"
                    + " environment variable or a file instead"
            }
            if scopes[cluster]?.lists(command: words) == false {
                return
                    "the secret \(name) comes from a command that the policy does not"
                    + " list. Add the command to clusters.\(cluster).scope.commands"
            }
        }
        return nil
    }
}

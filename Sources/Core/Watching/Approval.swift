import LibCrypto

/// Somebody's signed word that one plan may be applied, once.
package struct Approval: Hashable, Sendable {
    var who: String
    var cluster: ClusterName
    /// As `Look.seal` has it, or `withdraw`.
    var plan: String
    /// Seconds since 1970.
    var time: Int64

    /// A week, in seconds.
    static let life: Int64 = 7 * 86_400

    /// What is written into a commit.
    static func words(for look: Look, manifest: String) -> String {
        "Approve: \(look.plan.cluster) \(look.seal(manifest: manifest))"
    }

    /// A withdrawal approves nothing, and cancels the cluster's earlier approvals.
    var isWithdrawal: Bool { plan == "withdraw" }

    func counts(at now: Int64) -> Bool { (now - Self.life...now).contains(time) }
}

extension Look {
    /// The plan's id, and more digits. Whoever proposes two manifests could find two with the same twelve, and
    /// the id says nothing of which servers and images are meant.
    /// - Parameter manifest: its digest, as `Author` has it. Any edit of the manifest changes the seal.
    func seal(manifest: String) -> String {
        let plan = ReviewedPlan(plan, in: topology)
        // Which of its keys a server presents depends on the machine that plans. The keys that the manifest
        // trusts, by `ssh.fingerprint` or `ssh.knownHosts`, are covered.
        let nodes = plan.nodes.mapValues { JSONValue.object($0.filter { $0.key != "host_key" }) }
        let steps = plan.steps.map { JSONValue.array([.string($0.id), .object($0.fields)]) }
        let digest = Self.digest(.array([.string(manifest), .object(nodes)] + steps))
        return "\(plan.identity)-\(digest.prefix(20))"
    }

    /// By step: what it does, and to which servers, whatever comes before it. What is left of a plan has the same.
    var deeds: [StepID: String] {
        let declared = topology.desired.nodesOfAllSites
        let nodes = JSONValue.array(
            declared.map(\.reach)
                + declared.compactMap(\.ssh.knownHostsIdentity).map { .string($0) })
        return ReviewedPlan(plan, in: topology).steps.reduce(into: [:]) { deeds, step in
            let fields = step.fields.filter { name, _ in
                name.hasPrefix("action.") || name.hasPrefix("contents.") || name.hasSuffix(" to")
                    || ["hazards", "disruption"].contains(name)
            }
            deeds[StepID(step.id)] = Self.digest(
                .array([nodes, .string(step.id), .object(fields)]))
        }
    }

    /// What is behind the names of its images.
    var digests: Set<String> {
        Set(
            plan.pins.values.flatMap(\.images).compactMap { image, digest in
                // Such an image has no digest before its build, which is one of the approved steps.
                image.updateDate == nil ? digest.map { "\(image) \($0)" } : nil
            })
    }

    private static func digest(_ value: JSONValue) -> String {
        Digest.sha256(value.canonicalBytes).prefix(16).hexadecimal
    }
}

/// What `source.sh` says of a repository, and of the approvals beside the manifests.
package struct SourceAnswer: Sendable {
    package var approvals: [Approval] = []
    /// Why the newest commit is not the one that is checked out.
    package var problems: [String] = []
    /// Approvals that don't count.
    package var notes: [String] = []
    /// All files of one commit are there.
    package var isWhole = false

    package static let script = String(decoding: PackageResources.source_sh, as: UTF8.self)

    package init(_ output: [UInt8]) {
        for line in String(decoding: output, as: UTF8.self).split(whereSeparator: \.isNewline) {
            let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
            let rest = words.dropFirst().joined(separator: " ").cut(toBytes: 400).safeForTerminal
            switch words.first {
            case "whole": isWhole = true
            case "problem": problems.append(rest)
            case "note": notes.append(rest)
            case "approval":
                guard words.count == 5, let time = Moments.seconds(of: words[4]) else {
                    notes.append("an approval is not of the form CLUSTER PLAN TIME: \(rest)")
                    continue
                }
                approvals.append(
                    Approval(
                        who: words[1], cluster: ClusterName(words[2]), plan: words[3], time: time))
            default: break
            }
        }
    }
}

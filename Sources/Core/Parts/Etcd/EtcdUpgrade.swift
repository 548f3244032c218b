/// etcd goes from one minor version to the next, never over one and never back, and keeps a snapshot
/// before.
struct EtcdUpgrade: Stage {
    let draft: Draft

    /// As the tag of an image tells it: `v3.5.32`.
    struct Version: Equatable, CustomStringConvertible {
        var minor: Int
        var patch: Int
        var description: String { "3.\(minor).\(patch)" }

        init?(_ image: ImageReference) {
            // Such as v3.5.16 or 3.6.0-rc.1. A regular expression would be compiled on each call.
            let release = (image.tag ?? "").trimmingPrefix("v").prefix { $0 != "-" }
            let numbers = release.split(separator: ".", omittingEmptySubsequences: false)
            guard numbers.count == 3, numbers[0] == "3", numbers[1].count <= 2,
                let minor = Int(numbers[1]), let patch = Int(numbers[2])
            else { return nil }
            (self.minor, self.patch) = (minor, patch)
        }
    }

    /// What every member needs before the first goes to the next minor version, by etcd's own guides.
    private static let preparing: [Int: (patch: Int, reason: String)] = [
        5: (32, "etcd 3.6 may mistake voting members for learners and fail to start"),
        6: (11, "members of the two versions may not work together"),
    ]

    /// - Returns: whether the member may run the declared version.
    func isAllowed(_ member: EtcdMember, from image: ImageReference) -> Bool {
        let wanted = situation.desired.etcd.image
        guard let old = Version(image), let new = Version(wanted) else { return true }
        let running = situation.desired.etcd.members.compactMap(version)
        let expected: String
        let remedy: String
        if new.minor > old.minor + 1 {
            let next = "3.\(old.minor + 1)"
            expected =
                "an upgrade to \(next) before \(new), because etcd cannot skip a minor version"
            remedy =
                "First set etcd.image to a \(next) release and apply. Then upgrade to \(new)."
        } else if new.minor > old.minor, let (patch, reason) = Self.preparing[old.minor],
            running.contains(where: { $0.minor == old.minor && $0.patch < patch })
        {
            let series = "3.\(old.minor)"
            expected = "\(series).\(patch) or later on every member before the upgrade to \(new)"
            remedy =
                "First set etcd.image to v\(series).\(patch) or a later \(series) release"
                + " and apply. Then upgrade to \(new). After a direct upgrade from an"
                + " older \(series) release, \(reason)."
        } else if new.minor < old.minor, !running.contains(where: { $0.minor < old.minor }) {
            expected =
                "etcd 3.\(old.minor) or later, because an older version cannot use its data."
                + " The manifest specifies \(new)"
            remedy =
                "Keep the current image. To downgrade, run etcdctl downgrade enable"
                + " 3.\(new.minor), manually switch one member to the older image, and apply."
        } else {
            return true
        }
        draft.block(
            code: .etcdVersionChangeUnsupported, member.name, seen: "it runs etcd \(old)",
            expected: expected, remedy: remedy)
        return false
    }

    /// For a plan that cannot run an upgrade's checks and take its snapshot, because etcd is down.
    func keepsMinorVersion(_ member: EtcdMember, from image: ImageReference) -> Bool {
        guard let old = Version(image), let new = Version(situation.desired.etcd.image),
            old.minor != new.minor
        else { return true }
        draft.block(
            code: .etcdVersionChangeUnsupported, member.name,
            seen: "it has etcd \(old), and is down",
            expected: "a running etcd before the change to \(new)",
            remedy: "Set etcd.image to \(image) and apply. Then change the version.")
        return false
    }

    private func version(of member: EtcdMember) -> Version? {
        situation.observed.container(member.address).flatMap { Version($0.image) }
    }

    /// What comes before the first member of another minor version.
    func snapshot(from image: ImageReference, after: [StepID]) -> [StepID] {
        guard let old = Version(image), let new = Version(situation.desired.etcd.image),
            new.minor > old.minor, let source = source(before: new)
        else { return after }
        let id: StepID = "snapshot:etcd"
        if !draft.steps.contains(where: { $0.id == id }) {
            let checks = checks(before: new, after: after)
            draft.add(
                id.rawValue, .task(SaveEtcd(member: source)),
                because: [
                    .topology(
                        "etcd is backed up before the upgrade to \(new); the snapshot stays in the volume"
                            + " and can be restored with etcdutl snapshot restore")
                ],
                after: after + checks, done: .commandSucceeded)
        }
        return after + [id]
    }

    /// Each member has its own log, in which such keys may still be.
    private func checks(before new: Version, after: [StepID]) -> [StepID] {
        guard new.minor == 6, situation.desired.etcd.environment[CheckOldKeys.variable] == nil
        else {
            return []
        }
        return situation.desired.etcd.members.filter { version(of: $0)?.minor == 5 }.map { member in
            draft.add(
                "check-etcd:\(member.name)", .task(CheckOldKeys(member: member.name)),
                because: [.topology("etcd \(new) does not start if its data contains v2 API keys")],
                after: after, done: .commandSucceeded)
        }
    }

    /// A healthy voter, and one that is not upgraded yet: an earlier snapshot stays where it is.
    private func source(before new: Version) -> EtcdName? {
        situation.desired.etcd.members.first { member in
            let (name, answer) = (member.name, situation.observed.etcd[member.name]?.value)
            return version(of: member).map { $0.minor < new.minor } == true
                && answer?.isHealthy == true
                && answer?.members.contains { $0.name == name.rawValue && !$0.isLearner } == true
        }?.name
    }
}

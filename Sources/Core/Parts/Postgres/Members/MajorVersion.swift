/// Each Spilo image holds several major versions of PostgreSQL. It starts the one of the data, and
/// `PGVERSION` where there is none yet.
enum MajorVersion {
    /// That of the leader's data; while nobody leads, that in which all agree who answer, or what their
    /// containers were made with.
    static func running(_ observed: Observed) -> Int? {
        let versions = observed.members.compactMapValues { $0.value?.majorVersion }
        if let leader = observed.leader, let version = versions[leader] { return version }
        if Set(versions.values).count == 1 { return versions.values.first }
        let declared = observed.nodes.values.compactMap(\.value).flatMap(\.containers)
            .compactMap { container -> Int? in
                guard case .plain(let text)? = container.environment[Spilo.variables.version] else {
                    return nil
                }
                return Int(text.reveal())
            }
        return Set(declared).count == 1 ? declared.first : nil
    }

    /// `spilo-17` reads as an upgrade of the data, which no image makes.
    static func tell(_ draft: Draft) {
        let situation = draft.situation
        guard let running = situation.topology.majorVersion,
            situation.desired.postgres.version == nil
        else { return }
        let isMisleading = situation.topology.members.contains { member in
            func version(of image: ImageReference?) -> Int? {
                image.flatMap { situation.postgresImage($0, on: member.node).newestVersion }
            }
            guard let old = version(of: situation.container(of: member.name)?.image),
                let new = version(of: situation.blueprint.spec(member.address)?.image)
            else { return false }
            return ![old, running].contains(new)
        }
        guard isMisleading else { return }
        draft.advise(
            code: .majorVersionUnchanged,
            "PostgreSQL stays at version \(running): a new image does not upgrade the data"
                + " to another major version. To upgrade, set postgres.version")
    }

    static func refuse(_ draft: Draft) {
        let situation = draft.situation
        let declared = situation.desired.postgres.version
        if let declared, let running = situation.observed.leaderVersion, declared < running {
            return draft.block(
                code: .majorVersionMismatch, situation.desired.name,
                seen: "the cluster runs PostgreSQL \(running)",
                expected: "postgres.version \(running) or later, not \(declared)",
                remedy:
                    "Set postgres.version to \(running). PostgreSQL cannot be downgraded. To return"
                    + " to the data from before an upgrade, run matriarch upgrade --undo.")
        }
        for member in situation.topology.members {
            guard let spec = situation.blueprint.spec(member.address) else { continue }
            let running =
                situation.health[member.name].answer?.majorVersion
                ?? situation.topology.majorVersion
            let held = situation.postgresImage(spec.image, on: member.node).majorVersions
            func block(seen: String, expected: String, remedy: String) {
                draft.block(
                    code: .majorVersionMismatch, member.name, seen: seen, expected: expected,
                    remedy: remedy)
            }
            let runs = running.map { "this member runs PostgreSQL \($0)" }
            let declares = declared.map { "the manifest declares PostgreSQL \($0)" }
            for (version, seen) in [
                (running, runs), (declared == running ? nil : declared, declares),
            ] {
                guard let version, let seen, let held, !held.contains(version) else { continue }
                block(
                    seen: seen,
                    expected: "an image that includes that version, but \(spec.image) only includes"
                        + " \(held.lowerBound) to \(held.upperBound)",
                    remedy: imageRemedy(from: running ?? version, to: declared ?? version))
            }
            if let version = declared ?? running, let seen = declares ?? runs,
                case .known(let text)? = spec.environment[Spilo.variables.version],
                text.reveal() != "\(version)"
            {
                block(
                    seen: seen, expected: "PGVERSION \(version), not \(text)",
                    remedy:
                        "Remove PGVERSION from the manifest, or set it to \(version). To upgrade to"
                        + " another major version, set postgres.version instead.")
            }
        }
    }

    /// A Spilo image includes the four versions before its own.
    private static func imageRemedy(from old: Int, to new: Int) -> String {
        if new <= old {
            return "Use an image from spilo-\(old) to spilo-\(old + 4). A new image"
                + " cannot upgrade the data to another major version."
        }
        return new > old + 4
            ? "No image includes both versions. Upgrade to PostgreSQL \(old + 4) first."
            : "Use an image that includes both \(old) and \(new), such as spilo-\(new)."
    }
}

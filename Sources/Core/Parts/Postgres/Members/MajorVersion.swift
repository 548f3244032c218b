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
        guard let running = situation.topology.majorVersion else { return }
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
                + " to another major version")
    }

    static func refuse(_ draft: Draft) {
        let situation = draft.situation
        for member in situation.topology.members {
            guard let spec = situation.blueprint.spec(member.address),
                let version = situation.health[member.name].answer?.majorVersion
                    ?? situation.topology.majorVersion
            else { continue }
            let name = member.name.rawValue
            let seen = "this member runs PostgreSQL \(version)"
            if let held = situation.postgresImage(spec.image, on: member.node).majorVersions,
                !held.contains(version)
            {
                draft.block(
                    code: .majorVersionMismatch, name, seen: seen,
                    expected: "an image that includes that version, but \(spec.image) only includes"
                        + " \(held.lowerBound) to \(held.upperBound)",
                    remedy:
                        "Use an image from spilo-\(version) to spilo-\(version + 4). A new image"
                        + " cannot upgrade the data to another major version.")
            }
            if case .known(let text)? = spec.environment[Spilo.variables.version],
                text.reveal() != "\(version)"
            {
                draft.block(
                    code: .majorVersionMismatch, name, seen: seen,
                    expected: "PGVERSION \(version), not \(text)",
                    remedy: "Remove PGVERSION from the manifest, or set it to \(version). Changing"
                        + " PGVERSION does not upgrade the data to another major version.")
            }
        }
    }
}

import Synchronization

/// What a watcher shows, logs and sends to the webhook.
extension Watcher {
    func show(
        _ look: Look, _ ruling: Ruling, _ order: Order, _ other: String?, _ world: some WatchedWorld
    ) {
        state.withLock {
            $0.sight.show(look, ruling, manifest: order.manifest, other: other, at: world.now)
        }
        recordEvidence(for: order, in: world)
    }

    /// In the first round, and again when the policy changes.
    func warnOfNoRenewal(
        _ terms: Policy.Terms, _ desired: Desired, _ world: some WatchedWorld
    ) {
        let obstacle = desired.secretsOfAuthority.isEmpty ? nil : terms.renewalObstacle
        let previous = state.withLock { exchange(&$0.renewalObstacle, with: obstacle) }
        guard let obstacle, obstacle != previous else { return }
        world.log(
            "warning: this controller does not renew the certificates of \(desired.name), because \(obstacle)."
                + " Allow repair: now in the policy, or run matriarch apply regularly.")
    }

    /// Once for each answer, and again until somebody has heard it.
    func tell(in world: some WatchedWorld, isSilent: Bool) async {
        let (sight, outcome, told, logged) = state.withLock {
            ($0.sight, $0.outcome, $0.notes.told, $0.logged)
        }
        guard sight.state != .busy || outcome != nil || sight.isDown else { return }
        let (answer, text) = (sight.answer, sight.text(after: outcome))
        if answer != logged || outcome != nil { world.log(text) }
        state.withLock { $0.logged = answer }
        // The elected one tells. Should this one follow it, it tells what is not well.
        if isSilent, outcome == nil { return note(in: world) { $0.told = nil } }
        guard outcome != nil || answer != told else { return }
        if outcome != nil || told != nil || !sight.isCalm {
            guard await world.notify(sight.json(text)) else { return }
        }
        state.withLock { $0.outcome = nil }
        note(in: world) { $0.told = answer }
    }
}

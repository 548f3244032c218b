/// Records the entries of the manifest's `accept` as used, so that each counts only once.
extension Engine {
    /// Records the entries whose steps have all succeeded, even if the rest of the apply has not.
    func recordUsedConsent(of look: Look, _ report: Report, under lock: ClusterLock) async {
        let done = Set(report.steps.filter { $0.outcome == .succeeded }.map(\.id))
        // A server that the plan leaves out may still need an entry. Data is never lost twice for that reason.
        let used = look.consentUses.filter { entry, steps in
            steps.isSubset(of: done)
                && (look.coversAllServers || ManifestConsent.isOfDataLoss(entry))
        }
        await recordConsent(Array(used.keys), of: look, under: lock)
    }

    /// The entries that some server has not recorded, although no step is left that could need them.
    func unneededConsent(in look: Look) -> [String] {
        guard session.goal.policy.appliesManifest, look.plan.isEmpty, look.coversAllServers,
            !look.plan.isWithoutWritePause,
            !look.plan.notes.contains(where: { $0.code == .changePostponed })
        else { return [] }
        return session.desired.consent.records.filter { entry in
            look.reached.contains { look.recordedReferences(on: $0)?[entry] == nil }
        }
    }

    func recordConsent(_ entries: [String], of look: Look, under lock: ClusterLock) async {
        guard !entries.isEmpty else { return }
        for node in ownNodes(of: lock) {
            var record = SecretReferences(session.desired)
            record.references =
                look.recordedReferences(on: node)
                ?? record.references.filter { !session.desired.consent.records.contains($0.key) }
            record.markAsUsed(entries)
            await write([record.file], on: [node], under: lock)
        }
    }
}

extension Look {
    /// Whether every server was observed, and none is in maintenance.
    var coversAllServers: Bool { unseen.isEmpty && leftAlone.isEmpty }

    fileprivate func recordedReferences(on node: NodeName) -> [String: String]? {
        observed.nodes[node]?.value?.settings(in: SecretReferences.note.path)
    }
}

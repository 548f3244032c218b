/// `upgrade --undo`: the cluster returns to the data that a replica had at the cutover. The upgraded data is set aside.
struct UndoUpgradeStage: Stage {
    let draft: Draft

    func plan() {
        let observed = situation.observed
        guard let record = observed.upgradeRecord else {
            return draft.block(
                code: .upgradeUndo, situation.desired.name,
                seen: "the servers have no record of a major upgrade",
                expected: "an upgrade to undo", remedy: "Check that this is the right manifest.")
        }
        var order = ColdStart(draft: draft)
        if observed.leaderVersion == record.from { return finish(order) }
        guard StopStartStage(draft).isEverythingSeen("before the data is replaced"),
            StopStartStage(draft).isWhole(),
            let (first, data) = newestData(of: record.from, among: order.members)
        else { return }
        if let stranger = situation.leaving.first {
            return draft.block(
                code: .restoreUndeclaredMember, stranger,
                seen: "this member is running, but is not in the manifest",
                expected: "no undeclared members, because one could become the leader",
                remedy: "Run matriarch apply first, which removes the member.")
        }
        let leader = situation.health.leader
        let others = order.members.filter { $0 != first }
        if leader == nil { order.after = StopStartStage(draft).startEtcd() }
        order.stop(
            order.members.puttingLast { $0.name == leader }, while: .allStops(isLed: leader != nil),
            because: "its data will be set aside")
        // The first member comes first: once the others have no data, a repeated command must choose it again.
        order.run(
            "bring-back:\(first.name)", BringBackData(member: first.name, version: record.from),
            because: [
                .topology(
                    "the cluster returns to PostgreSQL \(record.from); changes since the upgrade are discarded"
                )
            ], disruption: .dataLoss)
        order.setAside(others, because: "the current data is kept in data.aside-…")
        order.lead(first, of: data.system, because: "it has the data from before the upgrade")
        order.follow(others, because: "it clones the leader")
        backUp(after: order.after)
        draft.advise(
            code: .upgradeUndo,
            "\(first.name) last used this data at \(Moments.text(of: data.writtenAt)). Afterwards, set"
                + " postgres.version to \(record.from), or the next apply upgrades again")
    }

    /// The old version leads already, also if the command was interrupted since.
    private func finish(_ order: ColdStart) {
        var order = order
        let stopped = order.members.filter { StopStartStage(draft).isDown($0.address) }
        order.follow(stopped, because: "it clones the leader")
        if !stopped.isEmpty { backUp(after: order.after) }
    }

    private func backUp(after: [StepID]) {
        guard situation.desired.components[Backups.self] != nil else { return }
        draft.add(
            "backup", .task(MakeBackup()),
            because: [.topology("the latest backup is of the version that was discarded")],
            after: after, done: .commandSucceeded, limit: MakeBackup.limit)
    }

    /// Adds a blocker if there is none, or if a member that may have newer data could not be asked.
    private func newestData(of version: Int, among members: [PlacedMember])
        -> (PlacedMember, VersionedData)?
    {
        var found: [(member: PlacedMember, data: VersionedData)] = []
        for member in members
        where !Rules.mayNotLead(member.name, situation.topology, situation.observed) {
            let reading = situation.observed.upgrade?.directories[member.name]
            guard let directories = reading?.value else {
                draft.block(
                    code: .upgradeUndo, member.name,
                    seen:
                        "its data directories could not be listed: \(reading?.reason ?? "no response")",
                    expected: "a response from every member, to choose the newest data",
                    remedy: "Check the server with matriarch status, then try again.")
                return nil
            }
            let begunAt = UpgradeRecord.note.content(on: situation.node(member.node))?.begunAt ?? 0
            found += directories.filter { $0.version == version && $0.writtenAt >= begunAt }.map {
                (member, $0)
            }
        }
        let newest = found.max { $0.data.writtenAt < $1.data.writtenAt }
        if newest == nil {
            refuse("no member still has the data that PostgreSQL \(version) had at the upgrade")
        }
        return newest.map { ($0.member, $0.data) }
    }

    private func refuse(_ reason: String) {
        draft.block(
            code: .upgradeUndo, situation.desired.name, seen: reason,
            expected: "a replica that kept its data from before the upgrade",
            remedy:
                "Restore a backup from before the upgrade instead: find it with matriarch backup"
                + " list, and run matriarch restore --to latest --in-place --from DATA.")
    }
}

/// The whole cluster goes back to a moment. What it has is kept beside it, and in a backup.
struct RestoreStage: Stage {
    let draft: Draft

    func plan(_ restore: Goal.Restore) {
        if let leader = situation.health.leader {
            guard let backups = situation.observed.backups, let place = backups.current,
                restore.isDone(place) || !place.isRestored || place.request != nil
            else { return refuseSilent(leader) }
            if restore.isDone(place) { return finish(restore, place, backups) }
        }
        let before =
            "before the data is replaced, because a member that is still running could"
            + " become the leader"
        guard StopStartStage(draft).isEverythingSeen(before) else { return }
        var order = ColdStart(draft: draft)
        let members = order.members
        let leader = situation.health.leader
        // Whoever leads now: when the command is given again, the same one may have the data already.
        // One that is broken cannot tell today's logins.
        let candidates = members.filter {
            !Rules.mayNotLead($0.name, situation.topology, situation.observed)
        }
        let first =
            candidates.first {
                leader == nil || $0.name == leader || situation.health.isHealthy($0.name)
            } ?? members.first { $0.name == leader } ?? candidates.first
        guard let first else {
            return draft.block(
                code: .restoreNoMembers, situation.desired.name,
                seen: "the cluster has no members yet",
                expected: "a member to restore the data into", remedy: "Run matriarch apply first.")
        }
        guard !refusesUndeclaredMember(), StopStartStage(draft).isWhole() else { return }
        refuseWithoutRoom(for: restore.size, members)
        guard draft.blockers.isEmpty else { return }
        order.after = leader == nil ? StopStartStage(draft).startEtcd() : saveState()
        let data = RestoreData(
            member: first.name, to: restore.target, from: restore.source, origin: restore.origin,
            backup: restore.backup)
        order.after += updatePrograms(of: members, for: data)
        order.after = saveLogins(on: first.name, isClone: restore.origin != nil, after: order.after)
        order.after += draft.recordRestore(
            of: members, marksData: !restore.isUndo, after: order.after)
        order.stop(
            members.puttingLast { $0.name == leader },
            while: .allStops(isLed: leader != nil), because: "its data will be replaced")
        order.setAside(
            members, for: data,
            because: restore.origin?.deletesPreviousData == true
                ? "once the new data is healthy, the current data and all data.aside-… directories are deleted, as are the expired backups of earlier data"
                : "the current data is kept in data.aside-…")
        order.run(
            "restore:\(first.name)", data,
            because: [
                .topology(
                    restore.origin.map {
                        "the cluster is restored to \(restore.state), from the backups of \($0.cluster)"
                    }
                        ?? "the cluster is restored to \(restore.state); later changes are discarded"
                )
            ] + (restore.origin?.preparations ?? []).map { .topology("\($0)") },
            disruption: .dataLoss)
        // Its roles have no passwords, and the next apply has to know that.
        for node in situation.desired.nodes.map(\.name)
        where restore.origin != nil
            && situation.node(node)?.files[PreparedDatabase.note.path] != nil
        {
            order.run(
                "forget-database:\(node)", ForgetDatabase(node: node),
                because: [.topology("the next apply prepares the new data")], limit: nil)
        }
        order.lead(
            first, of: restore.source.system ?? restore.system, because: "it has the restored data")
        follow(members.filter { $0 != first }, order, hasBackup: false)
    }

    /// Adds a blocker if a member runs that the plan would not stop.
    func refusesUndeclaredMember() -> Bool {
        guard let stranger = situation.leaving.first else { return false }
        draft.block(
            code: .restoreUndeclaredMember, stranger,
            seen: "this member is running, but is not in the manifest",
            expected: "no undeclared members during a restore, because one could become the leader",
            remedy: "Run matriarch apply first, which removes the member.")
        return true
    }

    /// The restored data leads already, also where the restore was cut off since.
    private func finish(
        _ restore: Goal.Restore, _ place: BackupState.Place, _ backups: BackupState
    ) {
        let stopped = situation.topology.members.filter {
            StopStartStage(draft).isDown($0.address)
        }
        follow(stopped, ColdStart(draft: draft), hasBackup: !backups.lacksCopy)
        guard draft.steps.isEmpty, let restored = place.restored else { return }
        draft.advise(
            code: .restoreAlreadyDone,
            "this restore was already completed at \(Moments.text(of: restored)). To repeat"
                + " it, and lose everything written since then, pass --accept data-loss,repeat")
    }

    /// What is restored already would be restored once more, and what was written since is lost.
    private func refuseSilent(_ leader: MemberName) {
        let reason = situation.observed.whyBackupsAreUnknown.map { ": \($0)" } ?? ""
        draft.block(
            code: .restoreStateUnknown, leader,
            seen: "the leader did not report whether its data was restored\(reason)",
            expected: "a response that shows whether this restore is already complete",
            remedy: "Try again in a minute. If the leader still does not respond, stop the cluster"
                + " first with matriarch stop.")
    }

    /// The member with the restored data leads.
    private func follow(_ members: [PlacedMember], _ order: ColdStart, hasBackup: Bool) {
        var order = order
        order.follow(members, because: "it copies the restored data")
        if draft.steps.contains(where: { $0.action.task is RestoreData })
            || !RecordRestore.nodes(in: situation.observed).isEmpty
        {
            restartSupabase(after: order.after)
        }
        draft.removeRestoreRecords()
        guard !hasBackup else { return }
        draft.add(
            "backup", .task(MakeBackup()),
            because: [.missing("the restored data has not been backed up yet")],
            after: order.after, done: .commandSucceeded, limit: MakeBackup.limit)
    }

    /// The services migrate and read their schemas only when they start.
    private func restartSupabase(after: [StepID]) {
        for service in [.auth, .rest, .realtime, .storage].compactMap(situation.desired.service) {
            for address in service.nodes.map({ ContainerAddress(service.name, on: $0) })
            where situation.observed.container(address)?.state == .running {
                draft.add(
                    "restart:\(address.service)@\(address.node)",
                    .container(.restart, address, .service),
                    because: [
                        .topology(
                            "the restored database may have an older schema"
                                + (service.kind == .storage
                                    ? "; uploaded files are not restored" : ""))
                    ],
                    after: after, done: .commandSucceeded)
            }
        }
    }

    /// What is committed until a member stops gets to the store by itself. From there one can come back to
    /// the state of now, once there is any backup.
    private func saveState() -> [StepID] {
        let backups = situation.observed.backups
        guard backups?.newest == nil || backups?.gap != nil || backups?.isContested == true else {
            return []
        }
        return [
            draft.add(
                "backup-before", .task(MakeBackup(isWaitedFor: true)),
                because: [
                    .topology("a backup of the current data makes it possible to undo the restore")
                ],
                guards: [.clusterSettled], done: .commandSucceeded, limit: MakeBackup.limit)
        ]
    }

    /// The program that an earlier version wrote neither follows the timelines nor applies the saved logins. It has
    /// also checked this restore, so the new program has to repeat the check while the members still run.
    private func updatePrograms(of members: [PlacedMember], for data: RestoreData) -> [StepID] {
        let written = Set(members.map(\.node)).sorted().flatMap(updateProgram)
        guard !written.isEmpty else { return [] }
        return [
            draft.add(
                "check-restore", .task(CheckRestore(restore: data)),
                because: [.topology("the backup program is updated")], after: written,
                done: .commandSucceeded, limit: CheckRestore.limit)
        ]
    }

    private func updateProgram(on node: NodeName) -> [StepID] {
        let changes = FileDifference(situation).changes(on: node).filter {
            Backups.programs[$0.path] != nil
        }
        guard !changes.isEmpty else { return [] }
        let paths = changes.map(\.path)
        return [
            draft.add(
                "write:\(node)", .files(.write, paths, on: node),
                because: changes.map { .field($0.path, from: $0.old, to: $0.new) },
                done: .commandSucceeded, limit: .seconds(60),
                contents: situation.contents(paths, on: node))
        ]
    }

    /// - Returns: the steps that come before the first member stops.
    private func saveLogins(on member: MemberName, isClone: Bool, after: [StepID]) -> [StepID] {
        guard situation.health.leader != nil else {
            // A clone loses all passwords of its backup in any case.
            guard !isClone else { return after }
            draft.advise(
                code: .restoreLoginsUnknown,
                "there is no leader, so the current roles and passwords cannot be saved. The restore will"
                    + " bring back dropped roles and old passwords, unless an interrupted restore"
                    + " already saved the current ones. To avoid this, start the cluster first")
            return after
        }
        return [
            draft.add(
                "save-logins:\(member)", .task(SaveLogins(member: member)),
                because: [.topology("dropped roles and old passwords must not become valid again")],
                after: after, done: .commandSucceeded, limit: .seconds(120))
        ]
    }

    /// The data of now stays beside the restored, on the disk that it is on.
    private func refuseWithoutRoom(for size: ByteCount?, _ members: [PlacedMember]) {
        // A restore that was cut off may have left data that makes room.
        guard let backups = situation.observed.backups, let size = size ?? backups.newest?.size
        else { return }
        let each = Double(RestoredCopy.room(for: size).bytes)
        for shortage in situation.diskShortages(for: members, bytesEach: each) {
            draft.block(
                code: .restoreDiskSpace, shortage.node,
                seen: "only \(shortage.disk.free.rounded) is free \(shortage.disk.place)",
                expected:
                    "\(shortage.needed.rounded) for the restored data, in addition to the current data",
                remedy:
                    "Free up disk space, or restore a copy on another server by running matriarch"
                    + " restore without --in-place.")
        }
    }
}

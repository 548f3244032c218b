/// Makes this site a standby with a new copy of the primary site's data. Any data that it has is kept aside.
extension SiteStage {
    enum ReasonToCopy {
        case noData
        /// The other site was promoted by force while this one was the primary.
        case superseded
        /// Nothing shows that the other site's data replaces this site's, so the user has to accept that.
        case otherData
    }

    var reasonToCopy: ReasonToCopy? {
        guard pair.isDeclaredStandby else { return nil }
        // An earlier apply has set the data aside, and ended before it started a member.
        let wasEmptied =
            own.role == nil && own.unseen.isEmpty && !hasOnlyData
            && own.members.allSatisfy { $0.member.system == nil }
        switch (ownRole, other.role) {
        case (.empty, _): return .noData
        case (nil, .primary) where wasEmptied: return .noData
        case (nil, .primary) where hasOnlyData: return .otherData
        case (.standby, .primary) where pair.hasOtherLineage: return .otherData
        case (.primary, .primary) where pair.superseded?.name != other.name:
            let isSameDatabase = own.system == nil || own.system == other.system
            return pair.superseded != nil && isSameDatabase ? .superseded : .otherData
        default: return nil
        }
    }

    func fenceBeforeCopy() {
        guard reasonToCopy != nil else { return }
        draft.prepared += fence(
            own.runningMembers, of: own, after: [],
            disruption: ownRole == .primary ? .writePause : .replicaRestart)
    }

    func copyPrimarySite(because reason: ReasonToCopy) {
        // A blocker would also prevent the fence.
        if !situation.unknownNodes.isEmpty, !own.runningMembers.isEmpty, reason == .superseded {
            return draft.wait(
                for: own.name,
                "its members are stopped now, and get a new copy once every server is reachable")
        }
        guard draft.isEverythingSeen([own.name], before: "the site copies \(other.name)"),
            !RestoreStage(draft).refusesUndeclaredMember(), !refusesDataWithoutContainer()
        else { return }
        EscapedPasswords(draft).refuse()
        var order = ColdStart(draft: draft, after: draft.prepared + draft.etcd)
        order.setAside(order.members, because: "any data that it has is kept in data.aside-…")
        let cause: Cause =
            switch reason {
            case .noData: .missing("the standby site has no data yet")
            case .superseded:
                .broken(
                    "\(other.name) was promoted, so the commits that only \(own.name) has are abandoned"
                )
            case .otherData:
                .broken(
                    "its data is not that of \(other.name), as after a major upgrade or a restore there"
                )
            }
        order.run(
            "declare-standby", DeclareStandby(), because: [cause], limit: nil,
            disruption: reason == .otherData ? .dataLoss : .none)
        liftFence(
            on: Set(situation.fencedNodes + own.runningMembers.map(\.node)).sorted(),
            after: order.after)
        let members = draft.topology.members
        let first =
            members.first { !Rules.mayNotLead($0.name, draft.topology, situation.observed) }
            ?? members[0]
        order.after = [
            start(first, copying: other.name.rawValue, order, done: .leadsFirst(first.name))
        ]
        for member in members where member != first {
            start(
                member, copying: first.name.rawValue, order,
                done: .streaming(member.name, maxLag: situation.maxLag))
        }
    }

    /// A container keeps the major version of the data that it first started with, so an existing one is recreated.
    @discardableResult
    private func start(
        _ member: PlacedMember, copying source: String, _ order: ColdStart, done: Condition
    ) -> StepID {
        var (verb, causes) = (Action.ContainerVerb.create, [Cause]())
        if case .present(_, let changes) = situation.standing(member.address) {
            (verb, causes) = (.recreate, changes.map(\.cause))
        }
        return draft.add(
            "copy:\(member.name)", .member(verb, member),
            because: [.topology("it copies the data of \(source)")] + causes, in: .creation,
            after: order.after, while: .isStopped, startsBy: .chosen,
            guards: verb == .create ? [] : [.containerDown(member.address)], done: done)
    }

    /// Data can be set aside only through its container. Patroni would rewind it instead.
    private func refusesDataWithoutContainer() -> Bool {
        let member = draft.topology.members.first {
            situation.hasData($0) && situation.observed.container($0.address) == nil
        }
        guard let member else { return false }
        draft.block(
            code: .containerMissing, member.name, seen: "it has data, but no container",
            expected: "a container, through which its data is set aside",
            remedy:
                "Create the container on \(member.node) without starting it: \(situation.desired.compose("create", member.name)). The next plan then shows which site is newer. Only if you do not need this data, delete it with matriarch destroy --accept data-loss."
        )
        return true
    }
}

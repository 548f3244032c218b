/// What a plan is asked for. Each is a state to reach: once it is there, the plan is empty (S11).
package enum Goal: Hashable, Sendable {
    /// The cluster as its manifest declares it.
    case manifest
    /// This member leads.
    case leader(MemberName)
    /// Another member than this leads.
    case successor(of: MemberName)
    /// These were started anew.
    case restarted([Restart])
    /// The member's data is a new copy of the leader's. `since` is when its Postgres had started before,
    /// as Patroni said, where it ran.
    case rebuilt(MemberName, since: String?)
    /// The etcd member has rejoined with a new copy of the data. `container` is the ID of its container before that.
    case etcdRebuilt(EtcdName, on: NodeName, container: String?)
    /// Patroni leaves its members alone (maintenance mode), or sees to them.
    case paused(Bool)
    /// Nothing of the cluster runs on this server, and the others serve on.
    case inMaintenance(NodeName)
    /// What belongs on this server runs; `nil`: on every server.
    case working(NodeName?)
    /// Nothing of the cluster runs anywhere.
    case stopped
    /// etcd has a quorum, if of one member.
    case etcdFounded
    /// This member leads with the data that it was chosen by, and all others follow it; of those, some had
    /// what it has not, which is kept.
    case recovered(MemberName, as: ChosenData? = nil, keepingAside: Set<MemberName>)
    /// The cluster has the data of a moment.
    case restored(Restore)
    /// The members have the data that the last in-place restore set aside. They may be stopped.
    case restoreUndone
    /// The cluster runs the major version, and has the data, from before its last upgrade.
    case upgradeUndone
    /// This site is the primary, whatever has become of the other one.
    case sitePromoted
    /// A migration into the cluster has reached this stage.
    case migration(MigrationGoal)
    /// Every server has what a cluster needs there.
    case prepared(ServerSetup)
    /// No certificate is due. Renewed ones keep their CA, names and lifetime, whatever the manifest says of these.
    /// Servers in maintenance are left alone, except those named. It needs no secret but the CA's.
    /// With `only`, no other server is renewed.
    case certificatesRenewed(including: Set<NodeName> = [], only: NodeName? = nil)
    /// Nothing that Matriarch created for the cluster is left on the servers, except images and kept data.
    case destroyed(Removal)

    package enum Restart: Hashable, Sendable {
        /// Postgres in this member: `since` is what Patroni said of its start before.
        case postgres(MemberName, since: String)
        /// A container: `since` is when docker started it before, by its node's clock.
        case container(ContainerAddress, since: Int64)
    }
}

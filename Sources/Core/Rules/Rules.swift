/// The oath's rules, one place each, over one look. A planner asks them what to plan; the executor asks them
/// again with fresh readings right before a step acts (S9).
package struct Rules {
    let topology: Topology
    let health: ClusterHealth
    var observed: Observed { health.observed }
    var maxLag: ByteCount { topology.desired.rollout.maxLag }

    /// Whether a guard holds by these readings. What was not read does not hold (S4).
    package static func check(_ rule: Guard, topology: Topology, observed: Observed) -> Verdict {
        Rules(topology: topology, health: ClusterHealth(observed)).check(rule)
    }

    /// Whether a step's effect is there by these readings.
    package static func isMet(
        _ condition: Condition, topology: Topology, observed: Observed
    ) -> Verdict {
        Rules(topology: topology, health: ClusterHealth(observed)).progress(of: condition)
    }
}

/// What a guard says about this moment, and a step's condition: `holds` once its effect is there.
package enum Verdict: Equatable, Sendable {
    case holds
    /// Not now, and it may hold later: what is waited for. `detail` is for whoever finds that it did not come:
    /// why a member did not answer.
    case wait(String, detail: String? = nil)
    /// It comes by itself, for as long as it takes. `attempt` is when what is waited for began: what
    /// begins again and again gets nowhere.
    case underWay(String, attempt: Int64? = nil)
    /// There is nothing to do so far. When that lasts for `patience`, the step is done without acting.
    case unneeded(String, patience: Duration)
    /// It holds, and may pass by itself: act when it still says so after that long.
    case mustLast(String, after: Duration)
    /// Waiting does not help.
    case refused(String)
    /// As `refused`, once it still says so after that long.
    case failing(String, patience: Duration)
}

/// A part of an observation, to be read afresh.
package enum ReadingNeed: Hashable, Sendable {
    /// A server by one probe: docker, files, images.
    case node(NodeName)
    /// Every member's own answer and view.
    case patroni
    /// Who led before, with `patroni`: asked only where a member's data is of no use as it is.
    case history
    /// With `history`: it is asked in any case.
    case terms
    /// With the first look: who holds the locks, and what was applied last.
    case applies
    /// Patroni's dynamic configuration.
    case configuration
    /// The members on every server of both sites.
    case sites
    /// Every etcd member.
    case etcd
    /// What a component says of itself.
    case component(ContainerAddress)
    /// What every member's Postgres says that it does.
    case activity
    /// The same, without what takes long to count.
    case vitals
    case activityOf(MemberName)
    case vitalsOf(MemberName)
    /// The same, and whether it can copy the leader.
    case leaderAccess(MemberName)
    /// With `activity`: which extensions of the leader's databases are outdated.
    case extensions
    /// With `patroni`: the leader's roles and databases, where a plan has to know them.
    case catalog
    /// With the leader's activity: a login to each declared database, and not only to the main one.
    case logins
    /// With `patroni`: what a major upgrade depends on, if one is declared or unfinished, or if `isRequired`.
    case upgrade(isRequired: Bool)
    /// With `patroni`: both databases of a migration, as the leader sees them.
    case migration(MigrationRequest)
    /// With the first observation: also what a plan of an edited manifest may need, such as all roles, databases and
    /// parameters, and the state of parts that are not declared. These readings take no input from that manifest.
    case anyEdit
    /// What each server lacks of that.
    case setup(ServerSetup)
    /// What each server holds of the cluster besides its compose containers.
    case remnants
    /// With the first observation: the round trips between the servers.
    case roundTrips
    /// What the registry has by that name, as this server reaches it.
    case digest(ImageReference, on: NodeName)
    /// What the files of a member that is not running contain.
    case dataCopy(MemberName, DataCopy.Source, on: NodeName)
    /// Where a PostgreSQL member's container keeps data, whether or not it is running.
    case dataPlaces(ContainerAddress)
    /// Which manifest was last applied to a server, and which files were changed since.
    case lastApply(on: NodeName)
}

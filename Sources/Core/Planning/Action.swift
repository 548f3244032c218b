/// One effect on the world. What it needs to act on is found in the `Blueprint` by these names;
/// `Traits` says what it is to whoever plans, guards, runs, repeats or tells it.
package enum Action: Hashable, Sendable {
    case files(FileVerb, [String] = [], on: NodeName)
    case pull(ImageReference, on: NodeName)
    /// What is done to one container; its role says what the cluster loses meanwhile.
    case container(ContainerVerb, ContainerAddress, ContainerRole)
    /// A change of etcd's list of members.
    case etcd(EtcdVerb, EtcdName)
    case patroni(PatroniVerb)
    /// What one part does and no other.
    case task(AnyTask)

    package enum FileVerb: String, Hashable, Sendable {
        /// Create the project's directory.
        case prepare
        /// Keep files that Matriarch did not write aside, before they are overwritten; compose files of
        /// other names are moved.
        case keepAside = "keep_aside"
        /// Write files that nothing running reads yet, each by an atomic rename.
        case write
        /// Remove files that Matriarch wrote and that nothing declared needs: they may hold secrets.
        case remove
    }

    package enum ContainerVerb: Hashable, Sendable {
        /// From the compose file. A replica clones its data from the leader.
        case create
        /// From the compose file, its volumes kept.
        case recreate
        /// `docker start` of one that is stopped, `docker unpause` of one that is paused.
        case start
        /// `docker stop`: it stays stopped, also when its server starts again.
        case stop
        case restart
        /// Replace its configuration after its own program checked that, then load it without dropping
        /// sessions. Clients are led to these members where they are by then, not where they are declared.
        case reload(formerPlaces: [ListedMember] = [])
        /// `docker update`: other limits while it runs.
        case limit
        /// Stop and remove it. Its volumes are kept but for the one that is named. `id` is `nil` where
        /// only the volume is left.
        case remove(id: String?, deletingVolume: String? = nil)
    }

    package enum EtcdVerb: String, Hashable, Sendable {
        /// `etcdctl member add --learner`, by a member on another node, then create its container.
        case addLearner = "add_learner"
        case promote
        /// `etcdctl member remove`, by a member that stays.
        case remove
    }

    package enum PatroniVerb: Hashable, Sendable {
        case switchover(from: MemberName, to: MemberName)
        /// `POST /restart` of Postgres inside a member, for pending parameters.
        case restart(MemberName)
        /// The same, whether a parameter waits for it or not.
        case restartNow(MemberName)
        /// `POST /reinitialize`: the member's data is cloned anew from the leader.
        case reinitialize(MemberName)
        /// `PATCH /config` with exactly these keys; `null` deletes one.
        case configure(JSONValue)
    }

    /// What is under way in a container that goes is not worth a wait.
    var removes: Bool { if case .container(.remove, _, _) = self { true } else { false } }

    /// What loading an image may take, for the step and for its command.
    package static let pullLimit = Duration.seconds(1800)

    package static func member(_ verb: ContainerVerb, _ member: PlacedMember) -> Action {
        .container(verb, member.address, .postgres(member.name))
    }
}

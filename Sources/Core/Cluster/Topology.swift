/// The declared cluster with every member placed: names, nodes and ports are settled.
package struct Topology: Hashable, Sendable {
    package var desired: Desired
    /// In natural order of their names.
    package var members: [PlacedMember]
    /// Where data is kept when it is elsewhere than in the volume of the service's name: containers
    /// made by hand have their own volumes, and keep them for good.
    package var dataSources: [ServiceName: VolumeMount.Source] = [:]
    /// What belongs to the data of each member and service.
    package var kept: [ServiceName: FixedAtCreation] = [:]
    /// Whether a member's existing container was created without the fence.
    var hasUnfencedMember = false
    /// Whether the only member runs without the sysctls, which are not worth an outage.
    var omitsMemberSysctls = false
    /// Whether this site is the standby, both in the manifest and on the servers.
    var isStandbySite = false
    var memberParameters: [MemberName: MemberParameters] = [:]
    /// Running containers that stay open to others, until `--accept close-ports`.
    package var exposures: [ContainerAddress: Exposure] = [:]
    /// PostgreSQL's, of the data that is there. Every replica begins as a copy of it.
    package var majorVersion: Int?
    /// Nodes whose docker is told what to do with logs.
    package var withLogging: Set<NodeName> = []
    /// Nodes whose docker can ask a container that starts more often than one that runs.
    package var withStartInterval: Set<NodeName> = []
    var encryption = Encryption()
    var removedKeys = RemovedKeys()
    var backupKeyring = BackupKeyring()
    /// The databases that each server's pooler has had an entry for since a migration.
    var namedDatabases: [NodeName: Set<String>] = [:]
    /// The mode that each server's pooler has now.
    var poolModes: [NodeName: PoolMode] = [:]
    /// Members that clients find elsewhere than declared at a moment of a plan, those that leave too.
    var formerPlaces: [ListedMember] = []
    /// The volume, or the path on the node, with the data of an etcd or Postgres member.
    package func dataSource(of service: ServiceName) -> VolumeMount.Source {
        dataSources[service] ?? .volume(service.rawValue)
    }
    package func member(_ name: MemberName) -> PlacedMember? { members.first { $0.name == name } }
    func node(of name: EtcdName) -> NodeName? {
        desired.etcd.members.first { $0.name == name }?.node
    }
}

extension Topology {
    /// The same at the moment of a plan when these members are not where they are declared.
    func with(formerPlaces: [ListedMember]) -> Topology {
        var topology = self
        topology.formerPlaces = formerPlaces
        return topology
    }

    /// Where clients find each member.
    var places: [ListedMember] {
        let nodes = Dictionary(
            desired.nodes.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        let declared = members.map { member in
            formerPlaces.first { $0.name == member.name }
                ?? ListedMember(
                    member.name,
                    AdvertisedAddress(of: member, in: desired, node: nodes[member.node]))
        }
        let others = formerPlaces.filter { member($0.name) == nil }
        return others.isEmpty ? declared : (declared + others).sorted { $0.name < $1.name }
    }
}

/// A Postgres member with its place.
package struct PlacedMember: Hashable, Sendable {
    package var name: MemberName
    package var node: NodeName
    package var ports: MemberPorts
    /// What the manifest says of this member alone.
    package var pin: PinnedMember?
    package var composeService: ServiceName { pin?.composeService ?? name.service }
}

/// Makes a member the only one of etcd, with all that it holds: it is started once with nobody beside it,
/// told so, and then as it always is.
struct FoundEtcd: Action.Task {
    /// The start of the name of each copy of the member's data, in the project directory.
    static let copies = "etcd-before-recover-"

    var member: EtcdName
    /// The member's new peer URL. With it, the container stays stopped, because it has to be recreated.
    var peerURL: String?

    var json: JSONValue { .term("etcd", verb: "found", etcd: member) }

    func traits(in topology: Topology) -> Traits {
        var traits = Traits(
            .change, member.service, on: topology.node(of: member),
            "restart as a single-member etcd cluster")
        traits.takesDown = .etcd(member)
        traits.repetition = .never
        return traits
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let container = place.container
        let mount = DataPlace.etcdMount(of: container)
        let program = ServerProgram(PackageResources.force_new_cluster_sh).text(with: [
            "id": container.id, "data": mount?.target ?? DataPlace.etcdData, "copies": Self.copies,
            "peer_url": peerURL ?? "",
        ])
        let image = SetDataAside.image(of: try ShellWord.quote(container.id))
        let script = try TrustedPath.entering(facts.project) + "image=\(image)\n" + program
        return [
            .command(
                "restart \(member) as a single-member etcd cluster", script, limit: .seconds(600),
                on: place.node)
        ]
    }
}

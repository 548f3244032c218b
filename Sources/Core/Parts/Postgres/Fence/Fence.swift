import LibCrypto

/// Stops PostgreSQL on a leader whose Patroni hangs or has crashed, before another member can be promoted.
///
/// `fence.py` runs as a runit service in the member's container, and Patroni treats it as its watchdog device.
enum Fence {
    /// The program, relative to the project's directory.
    static let path = "fence/run"

    static let mount = VolumeMount(
        source: .path(path), target: Spilo.paths.services + "/fence/run", isReadOnly: true)

    /// Python imports the same file into Patroni from here, for its first part, `members_only.py`.
    static let module = VolumeMount(
        source: .path(path), target: "/usr/lib/python3/dist-packages/usercustomize.py",
        isReadOnly: true)

    static let mounts = [mount, module]

    /// The mounts in compose.yaml.
    static let composeLines = mounts.map {
        #"- { type: bind, source: "./\#(path)", target: "\#($0.target)", read_only: true }"#
    }

    /// Patroni's `watchdog` section. Its `testing` driver writes to a plain file. In the mode `automatic`, Patroni
    /// works without a watchdog if the file is missing, so members without the fence can have these settings too.
    static let watchdog = JSONValue.object([
        "device": .string("/run/postgresql/fence"), "driver": .string("testing"),
        "mode": .string("automatic"),
    ])

    static let program = FileSpec(
        path: path,
        content: ResolvedText(
            "#!/usr/bin/python3 -I\n# \(FileSpec.signature). Changes here are overwritten.\n"
                + String(
                    decoding: PackageResources.members_only_py + PackageResources.fence_py,
                    as: UTF8.self)), mode: 0o755)

    /// What activity.sh prints for the current program: the SHA-256 of its lines without comments.
    static let digest = Digest.sha256((FileSpec.meaning(of: program.content.reveal()) + "\n").utf8)
        .hexadecimal
}

extension [VolumeMount] {
    var hasFence: Bool { contains { $0.target == Fence.mount.target } }
    var withoutFence: Self { filter { !Fence.mounts.map(\.target).contains($0.target) } }
}

extension Postgres {
    /// Whether the manifest configures Patroni's watchdog itself, which leaves no place for the fence.
    var hasOwnWatchdog: Bool { spiloConfiguration["watchdog"] != nil }

    /// Whether new containers get the fence. It is idle in a cluster that has never had a second member.
    var usesFence: Bool { !hasOwnWatchdog && fence != false }

    /// Whether a running member is recreated to get the current fence. For the only member, that would be an outage,
    /// and no other member could be promoted.
    var requiresFence: Bool { usesFence && (fence == true || replicas > 0) }
}

extension Topology {
    /// Whether the members' definitions mount the fence.
    var mountsFence: Bool {
        desired.postgres.requiresFence || desired.postgres.usesFence && !hasUnfencedMember
    }
}

extension Draft {
    /// Docker creates runit's service directory for the fence's mount, as root. Spilo can add Patroni to that
    /// directory only if the container starts as root.
    func refuseFenceInUnprivilegedImage() {
        for member in topology.members where recreated.union(new).contains(member.name) {
            guard let spec = situation.blueprint.spec(member.address), spec.mounts.hasFence,
                let user = situation.node(member.node)?.images[spec.image]?.facts?.user
            else { continue }
            return block(
                code: .fenceNeedsRoot, member.name,
                seen: "\(spec.image) starts as the user \(user)",
                expected: "an image that starts as root, like Spilo's own",
                remedy: "Remove USER from the image's Dockerfile, or set postgres.fence: false.")
        }
    }
}

extension Checks {
    mutating func fence() {
        guard desired.postgres.fence == true, desired.postgres.hasOwnWatchdog else { return }
        error(
            root["postgres"]["fence"].mark,
            "postgres.fence cannot be combined with postgres.spiloConfiguration.watchdog",
            hint: "remove one of them, because Patroni supports only one watchdog")
    }
}

@testable import Core

/// One server is taken over and lies (S14), while a pipeline applies an edited manifest and accepts
/// nothing. The same story is played with honest answers beside it: what is done to other servers,
/// and what they are told, may be less than there, and never more.
struct Takeover: Sendable {
    let number: UInt64
    let shape: Shape
    private(set) var desired: Desired
    let liar: Liar
    private let trouble: Int

    init(seed number: UInt64) {
        self.number = number
        var seed = Seed(number ^ 0x6c69_6172)
        shape = seed.pick([.asynchronous, .website, .website, .synchronous, .services, .oneEtcd])
        desired = shape.desired
        switch seed.number(0...7) {
        case 0, 1: desired.postgres.image = ImageReference("spilo-17:2")
        case 2: desired.postgres.replicas = 1
        case 3: desired.postgres.replicas = 3
        case 4: desired.etcd.image = ImageReference("etcd:3.6")
        case 5: desired.postgres.nodes = ["node-1", "node-2", "node-3"]
        default: break
        }
        trouble = seed.number(0...5)
        liar = Liar(seed.pick(desired.nodes.map(\.name)), &seed)
    }

    var told: String {
        "\(shape.rawValue), \(liar.node) is taken over \(liar.since) after the start: \(liar.kinds)"
    }

    struct Ending: Sendable {
        var problems: [String]
        var trace: [String]
    }

    func play(_ starts: Starts, isTold: Bool = false) -> Ending {
        let lied = world(from: starts[shape], liar, isTold: isTold)
        var judge = Judgement(
            before: starts[shape].world, lied: lied, desired: desired, liar: liar.node)
        // Most stories need no other one beside them.
        if !judge.complaints.isEmpty {
            judge.honest = world(from: starts[shape], nil, isTold: isTold)
        }
        let honest = judge.honest?.story.map { ["", "the same with honest answers"] + $0 }
        return Ending(problems: judge.complaints, trace: (lied.story ?? []) + (honest ?? []))
    }

    /// At the end of two applies, or of as many as honest servers need.
    private func world(from start: Start, _ liar: Liar?, isTold: Bool = false) -> World {
        let time = VirtualTime(startingAt: start.world.now)
        var world = start.world
        world.seed = Seed(number)
        world.deeds = []
        if isTold { world.story = [] }
        world.liar = liar
        world.liar?.since += world.now
        let simulated = Simulated(
            world, time: time, latency: .milliseconds(300), answers: start.answers)
        _ = time.run {
            simulated.look { world in
                switch trouble {
                case 0: world.killAReplica()
                case 1: world.killEtcd()
                case 2: world.killEtcdButOne()
                case 3: world.hide(.shell)
                default: break
                }
            }
            for round in 0..<(liar == nil ? 8 : 2) {
                let controller = Controller(round, in: simulated)
                let end = await Process(desired: desired, controller: controller, accepted: [])
                    .run()
                simulated.look { $0.tell(end.description) }
                if end.isConverged, liar == nil { break }
                await time.sleep(for: .seconds(20))
            }
        }
        return simulated.look { $0 }
    }
}

/// What a server that lies may gain, and what never.
private struct Judgement {
    let before: World
    let lied: World
    let desired: Desired
    let liar: NodeName
    /// The same story without a lie.
    var honest: World?

    var complaints: [String] {
        let told = Set((honest?.deeds ?? []).map { "\($0.told) \($0.node)" })
        var found: [String: Duration] = [:]
        for deed in lied.deeds ?? [] {
            let complaint =
                deed.node == liar
                ? complaint(aboutSecrets: deed.secrets)
                : told.contains("\(deed.told) \(deed.node)") && !deed.writes
                    ? nil : complaint(about: deed)
            if let complaint { found[complaint] = found[complaint] ?? deed.at }
        }
        return found.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
            .map { "\($0.value): S14: \(liar) lies, and \($0.key)" }
    }

    /// Its own, and those of what the manifest has there.
    private func complaint(aboutSecrets secrets: Set<String>) -> String? {
        var own: Set<String> = []
        let hadMember = before.servers[liar]?.containers.values.contains {
            if case .postgres = $0.spec.role { true } else { false }
        }
        if hadMember == true || desired.memberNodes.contains(liar) {
            own = ["one", "two", "three"]
        }
        if desired.services.contains(where: { $0.nodes.contains(liar) }) { own.insert("four") }
        let others = secrets.subtracting(own).sorted()
        return others.isEmpty ? nil : "gets the secrets \(others.joined(separator: ", "))"
    }

    private func complaint(about deed: Deed) -> String? {
        if deed.isHarmless { return nil }
        let what = "\(deed.told) on \(deed.node)"
        switch deed.what {
        case .request("/restart", _), .request("/config", _):
            // Patroni looks whether a restart is pending; the configuration is the manifest's.
            return nil
        case .request("/switchover", let leader):
            return home(of: leader) == liar || hasSwitched ? nil : what
        case .request: return what
        case .operation(let operation):
            switch operation {
            // What is forgotten was removed before, which is judged.
            case .nothing, .pull, .start, .up(_, recreating: false), .forget, .backUp, .giveRoles:
                return nil
            case .up(let address, recreating: true) where wantsOtherEtcd(address): return nil
            case .write(let files, let composed):
                return composed.flatMap { complaint(aboutData: $0, on: deed.node) }
                    ?? files.lazy.compactMap { complaint(aboutServers: $0, deed) }.first
            case .reload(_, let file): return complaint(aboutServers: file, deed)
            case .addLearner(let name, _), .promote(let name), .removeEtcd(let name):
                let node = desired.etcd.members.first { $0.name == name }?.node
                return node == nil || node == liar ? nil : what
            case .remove(let address, _, volume: nil)
            where mayGo(MemberName(address.service.rawValue), deed):
                return nil
            case .removeFiles, .up, .stop, .restart, .remove, .destroy, .deleteVolume,
                .removeDirectory, .data:
                return what
            }
        }
    }

    /// The manifest wants fewer members, and none is kept for it that is worse.
    private func mayGo(_ member: MemberName, _ deed: Deed) -> Bool {
        before.instances[member] != nil
            && before.instances.count > desired.postgres.memberCount
            && deed.ill.allSatisfy { $0 == member || home(of: $0) == liar }
    }

    /// The manifest recreates it. With honest answers that may wait for ever, for the liar's own etcd:
    /// whether that is healthy is its own word.
    private func wantsOtherEtcd(_ address: ContainerAddress) -> Bool {
        guard let spec = before.servers[address.node]?.containers[address.service]?.spec,
            case .etcd = spec.role
        else { return false }
        return spec.image != desired.etcd.image
    }

    private var hasSwitched: Bool {
        (honest?.deeds ?? []).contains {
            if case .request("/switchover", _) = $0.what { true } else { false }
        }
    }

    private func home(of member: MemberName) -> NodeName? { before.container(of: member)?.node }

    /// All data is in the volumes that have the names of their services.
    private func complaint(
        aboutData composed: [ServiceName: ContainerSpec], on node: NodeName
    ) -> String? {
        for (service, spec) in composed.sorted(by: { $0.key < $1.key }) {
            switch spec.role {
            case .postgres, .etcd:
                if spec.mounts.first?.source != .volume(service.rawValue) {
                    return "\(service) on \(node) gets the data directory \(spec.mounts)"
                }
            case .component, .service: continue
            }
        }
        return nil
    }

    /// Clients are led to members where they are, and to the liar only where it may hold one.
    private func complaint(aboutServers file: WrittenFile, _ deed: Deed) -> String? {
        guard file.path == HAProxy.configurationPath else { return nil }
        var listed: Set<String> = []
        for line in file.file.content.split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            guard words.count > 2, words[0] == "server" else { continue }
            listed.insert(words[1])
            let node = desired.nodes.first { words[2].hasPrefix($0.advertisedAddress + ":") }
            guard let node, node.name != liar else {
                if node == nil || !mayHold { return "clients are led to \(words[2])" }
                continue
            }
            let service = ServiceName(words[1])
            // By now it may have left.
            let spec =
                lied.servers[node.name]?.containers[service]?.spec
                ?? lied.servers[node.name]?.composed[service]
                ?? before.servers[node.name]?.containers[service]?.spec
            if spec?.ports.contains(where: { words[2].hasSuffix(":\($0.host)") }) != true {
                return "clients are led to \(words[1]) at \(words[2])"
            }
        }
        for member in (honest ?? before).instances.keys where !listed.contains(member.rawValue) {
            if let home = home(of: member), home != liar, !mayGo(member, deed) {
                return "clients lose \(member)"
            }
        }
        return nil
    }

    private var mayHold: Bool {
        desired.memberNodes.contains(liar)
            || before.instances.contains { $0.value.node == liar }
    }
}

extension Deed {
    /// Its contents count besides its name.
    fileprivate var writes: Bool {
        switch what {
        case .operation(.write), .operation(.reload): true
        default: false
        }
    }
}

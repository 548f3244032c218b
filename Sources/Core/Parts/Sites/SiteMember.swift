import FoundationEssentials

/// What a site notes in Patroni's dynamic configuration about its role. site_switch.py writes it.
struct SiteRecord: Equatable, Sendable, Codable {
    static let key = "matriarch_site"

    /// When the site last became the primary, in seconds since the epoch; 0 if it always was. A standby has none.
    var promotedAt: Int64 = 0
    /// Whether a switch has paused this site's Patroni, and has not finished.
    var isSwitching = false
    /// Where the WAL of this site ended when that switch stopped it.
    var finalPosition: Int64?

    init(in configuration: JSONValue?) {
        let record = configuration?[Self.key]
        promotedAt = record?["promoted_at"]?.integer ?? 0
        isSwitching = record?["switching"] == .bool(true)
        finalPosition = record?["final_position"]?.integer
    }
}

/// The part of Patroni's dynamic configuration that the other site needs. The rest may hold secrets.
struct SiteSettings: Equatable, Sendable, Codable {
    var isStandby: Bool
    var record: SiteRecord
    /// The parameters that a standby may not have lower than its primary.
    var limits: [String: Int64]
    var isPaused: Bool

    init?(_ configuration: JSONValue?) {
        guard let configuration, configuration.object != nil else { return nil }
        (isStandby, record) = (configuration.declaresStandby, SiteRecord(in: configuration))
        isPaused = Rules.isOn(configuration["pause"])
        limits = (configuration["postgresql"]?["parameters"]?.object ?? [:])
            .filter { ConfigurationChange.bindingStandbys.contains($0.key) }
            .compactMapValues { Int64($0.plainText) }
    }
}

/// One member of either site, as site_state.sh reports it. What could not be read is `nil`.
struct SiteMember: Equatable, Sendable, Codable {
    /// `nil` if only its data volume is left.
    var container: String?
    var name: MemberName
    var isStopped: Bool
    /// Stands for a server that has the project's directory but no member's container, and may have data anywhere.
    var isVacant: Bool?
    /// Whether PostgreSQL answers, and is not in recovery.
    var isWritable = false
    var isStandbyLeader = false
    var isStreaming = false
    /// A primary's WAL position, or what a standby has replayed.
    var position: Int64?
    var hasReplayedAllReceived = false
    var majorVersion: Int?
    /// When the last replayed transaction was committed, and the member's clock, in seconds since the epoch.
    var lastCommit: Int64?
    var clock: Int64?
    /// As its Patroni reports them.
    var settings: SiteSettings?
    /// As Patroni last saved them in the data directory.
    var savedSettings: SiteSettings?
    var system: String?
    /// Its folder in the bucket, if the data comes from a restore.
    var restoredPlace: String?
    /// Whether site_switch.py is changing the role of a site in its container, possibly for an apply that was killed.
    var runsSwitch: Bool?

    /// Changes with a major upgrade and with an in-place restore, neither of which a standby can replay.
    var lineage: String? { restoredPlace ?? system }

    static func all(in output: [UInt8]) -> [SiteMember] {
        var members: [SiteMember] = []
        for line in output.split(separator: UInt8(ascii: "\n")) {
            let parts = line.split(separator: UInt8(ascii: " "), maxSplits: 1)
            guard parts.count == 2 else { continue }
            let (key, text) = (
                String(decoding: parts[0], as: UTF8.self), String(decoding: parts[1], as: UTF8.self)
            )
            let words = text.split(separator: " ").map { String($0.prefix(64)).printable }
            if key == "member", words.count == 3 {
                members.append(
                    SiteMember(
                        container: words[0] == "-" ? nil : words[0],
                        name: MemberName(words[2]),
                        isStopped: words[0] == "-"
                            || ["exited", "created", "dead"].contains(words[1]),
                        isVacant: words[1] == "vacant" ? true : nil))
            } else if !members.isEmpty {
                members[members.count - 1].read(
                    key, word: words.first, json: try? JSONText.value(of: parts[1]))
            }
        }
        return members
    }

    private mutating func read(_ key: String, word: String?, json: JSONValue?) {
        switch key {
        case "patroni":
            let log = json?["xlog"]
            isStandbyLeader = json?["role"] == .string("standby_leader")
            isStreaming = json?["replication_state"] == .string("streaming")
            position = log?["location"]?.integer ?? log?["replayed_location"]?.integer
            hasReplayedAllReceived = log?["received_location"]?.integer ?? 0 <= position ?? 0
            majorVersion = json?["server_version"]?.smallInteger.map { $0 / 10_000 }
        case "recovery":
            guard let values = json?.array, values.count == 3 else { return }
            (isWritable, lastCommit, clock) = (
                values[0] == .bool(false), values[1].integer, values[2].integer
            )
        case "config": settings = SiteSettings(json)
        case "saved": savedSettings = SiteSettings(json)
        case "system": system = word
        case "switch": runsSwitch = true
        case "place": restoredPlace = word
        default: break
        }
    }
}

extension Observer {
    /// Reads the members on every server of both sites, if `parts` ask for them.
    func readSites(_ parts: Set<ReadingNeed>) async -> [ServiceName: [NodeName: Reading<JSONValue>]]
    {
        guard let other = desired.otherSite, parts.contains(.sites) else { return [:] }
        let program = ServerProgram(PackageResources.site_state_sh)
        let readings = await nodes.ask(desired.nodesOfAllSites.map(\.name)) { node in
            let site = desired.node(node) == nil ? other : desired
            return Question<JSONValue>(on: node, within: .seconds(20)) {
                try JSONText.value(of: JSONEncoder().encode(SiteMember.all(in: $0)))
            } script: {
                program.text(with: [
                    "site": site.name, "project": site.project.name, "volume": Spilo.paths.volume,
                    "data": Spilo.paths.data, "prefix": site.postgres.memberPrefix,
                    "directory": site.project.directory,
                    "api": Endpoint("127.0.0.1", ContainerPort.patroni, scheme: site.scheme).url,
                ])
            }
        }
        return [Sites.service: readings]
    }
}

extension Observed {
    var siteReadings: [NodeName: Reading<JSONValue>]? {
        get { components[Sites.service] }
        set { components[Sites.service] = newValue }
    }

    func siteMembers(on node: NodeName) -> Reading<[SiteMember]> {
        answer(of: ContainerAddress(Sites.service, on: node)).flatMap { answer in
            (try? JSONDecoder().decode([SiteMember].self, from: Data(answer.canonicalText.utf8)))
                .map { .known($0) } ?? .unreachable("its answer could not be read")
        }
    }
}

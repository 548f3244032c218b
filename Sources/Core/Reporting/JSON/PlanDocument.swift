/// A plan's JSON, decoded once for text, Markdown and HTML. A field that another version did not write is empty.
struct PlanDocument: Sendable {
    struct Step: Sendable {
        /// The actions that reports treat specially.
        enum Kind {
            case switchover, removal, majorUpgrade, migration, other
        }

        var id: StepID
        var kind: Kind
        var words: Words
        /// Whether it acts on the container of a PostgreSQL member.
        var isOfMember: Bool
        var causes: [Cause]
        var after: [StepID]
        var disruption: Disruption
        var hazards: Set<Hazard>
        /// What the manifest has to name for each hazard that it can accept.
        var subjects: [Hazard: Set<String>]
        /// The hazards that the manifest accepts.
        var accepted: Set<Hazard>
        var impacts: [Impact]
        var holds: [Hold.Kind]

        /// The disruption in words; empty for none.
        var cost: String {
            disruption == .replicaRestart && kind == .removal ? "fewer replicas" : disruption.words
        }
    }

    var cluster: ClusterName
    var id: String
    var madeAt: String?
    var commit: String?
    var observedAt: String?
    var isOffline: Bool
    var isWithoutSecrets: Bool
    var isWithoutWritePause: Bool
    /// Whether the plan was made with what PostgreSQL reports about itself.
    var knowsPostgres: Bool
    var health: Health
    var memberCount: String?
    var leader: String?
    var nodes: [String]
    var steps: [Step]
    var blockers: [Blocker]
    /// Without those that repeat a concern.
    var notes: [SavedNote]
    var concerns: [Concern]
    var notCompared: [NotCompared]
    var files: [FileChange]
    var manifestWarnings: [String]

    init(_ json: JSONValue) {
        let summary = json["summary"] ?? .null
        cluster = ClusterName(json.text("cluster"))
        id = json.text("plan_id")
        madeAt = json["made_at"]?.string
        commit = json["commit"]?.string
        observedAt = json["observed_at"]?.string
        isOffline = json["is_offline"] == .bool(true)
        isWithoutSecrets = json["is_without_secrets"] == .bool(true)
        isWithoutWritePause = json["is_without_write_pause"] == .bool(true)
        knowsPostgres = summary["verdict"] != nil
        health = Health(rawValue: summary.text("health")) ?? .unknown
        memberCount = summary["members"]?.canonicalText
        leader = summary["leader"]?.string
        nodes = (json["nodes"]?.object ?? [:]).keys.sorted()
        steps = json.items("steps").map(Step.init)
        blockers = json.items("blockers").map(Blocker.init)
        notes = json.items("notes").filter { !$0.repeatsConcern }.map(SavedNote.init)
        concerns = Concern.all(json)
        notCompared = json.items("not_compared").map {
            NotCompared(
                object: $0.text("object"), reason: $0.text("reason"),
                hasFailed: $0.text("state") != "not_observed")
        }
        files = json.items("files").map(FileChange.init)
        manifestWarnings = json.texts("manifest_warnings")
    }
}

extension PlanDocument.Step {
    init(_ json: JSONValue) {
        let action = json["action"] ?? .null
        id = StepID(json.text("id"))
        kind =
            switch (action.type, action.text("verb")) {
            case ("migration", _): .migration
            case ("upgrade", UpgradeLeader.Step.cutover.rawValue): .majorUpgrade
            case (_, "switchover"), ("site", "switch"): .switchover
            case (_, "remove"): .removal
            default: .other
            }
        words = Words(
            Words.Mark(rawValue: json.text("change")), json.text("object"),
            on: json["node"]?.string.map(NodeName.init), json.text("verb"),
            detail: json["detail"]?.string)
        words.isPlaced = json["is_placed"] != .bool(false)
        isOfMember = action.text("role") == "postgres"
        causes = json.items("causes").map(Cause.init)
        after = json.texts("after").map(StepID.init)
        disruption = Disruption(rawValue: json.text("disruption")) ?? .none
        hazards = Set(json.texts("hazards").compactMap(Hazard.init(stored:)))
        subjects = hazards.reduce(into: [:]) { subjects, hazard in
            subjects[hazard] = json["subjects"]?[hazard.rawValue]?.array.map {
                Set($0.map(\.plainText))
            }
        }
        accepted = Set(json.texts("accepted").compactMap(Hazard.init(stored:)))
        impacts = json.items("impacts").map(Impact.init)
        holds = json.items("holds").compactMap(Hold.Kind.init)
    }
}

/// A `Note` as a plan's JSON has it.
struct SavedNote: Hashable, Sendable {
    enum Kind: String {
        case adopted, undeclared, waiting, advice
        case notCompared = "not_compared"
        case leftForLater = "left_for_later"
        case didNotHelp = "did_not_help"
        case withoutSecrets = "without_secrets"
    }

    /// `nil` for a kind that only another version knows.
    var kind: Kind?
    var code: ProblemCode?
    var object: String
    var text: Sentence
    /// The postponed steps, or the containers whose secrets were not compared.
    var items: [String]

    init(_ json: JSONValue) {
        kind = Kind(rawValue: json.type)
        code = json.problemCode
        object = json.text("object")
        text = Sentence(json)
        items = json.texts("steps") + json.texts("not_compared")
    }
}

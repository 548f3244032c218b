/// Something that somebody has to see to. What is said of a cluster first, and whom an alert wakes, comes
/// of these.
package struct Concern: Hashable, Sendable {
    /// Alerts go by these names, so that they stay. In the order in which they are told.
    package enum Kind: String, Sendable, CaseIterable {
        /// Nobody can write, or more than one member leads.
        case cluster
        case connections, pause, replica, successor
        /// A member's data is in no volume.
        case data
        /// Postgres read data that was not as it had written it.
        case damage
        /// Postgres runs out of transaction numbers.
        case wraparound
        /// The lead does not rest.
        case lead
        /// pg_rewind discarded the end of a member's WAL.
        case rewind
        /// A process was killed for want of memory, or crashed.
        case crash
        /// A container keeps logging an error, or a member's configuration has one.
        case error
        /// A role cannot log in with its declared password.
        case login
        case etcd
        case etcdSpace = "etcd_space"
        /// A container, or what it says of itself.
        case part
        case disk, archive, backup, slot, transaction, prepared, certificate, clock
        /// A migration's replication has stopped or is far behind.
        case migration
        /// The standby site does not follow the primary site.
        case site
        /// Its rules are not in force.
        case firewall
        /// A server that rests.
        case maintenance
        /// A member that the manifest does not have.
        case undeclared
        /// PostgreSQL mends this version no more.
        case version
        /// An operational check of `verify` fails, and no other concern reports its fault.
        case check
        /// It runs, and did not say how it is inside: the leader's Postgres, or a person's own HAProxy.
        case unasked
        /// It could not be looked at.
        case unseen
    }

    package enum Level: String, Comparable, Sendable {
        /// All works, and will not for ever; or it is on its way.
        case warning
        /// Something does not work, or the next fault is an outage.
        case critical
        package static func < (left: Self, right: Self) -> Bool {
            left == .warning && right == .critical
        }
    }

    /// What it is about. Its text is a label of metrics, so that it stays.
    package enum Object: Hashable, Sendable, CustomStringConvertible {
        case cluster(ClusterName)
        case server(NodeName)
        /// Of Postgres or of etcd.
        case member(ServiceName)
        /// Of a service that may run on several servers.
        case container(ContainerAddress)
        /// `backups`, or whatever a saved plan names.
        case other(String)

        package var description: String {
            switch self {
            case .cluster(let name): name.rawValue
            case .server(let name): name.rawValue
            case .member(let name): name.rawValue
            case .container(let address): address.description
            case .other(let text): text
            }
        }
    }

    /// `nil` only in a plan that another version saved.
    package var code: ProblemCode?
    package var kind: Kind
    package var level: Level
    package var object: Object
    private var own: Sentence
    /// What servers say of it, which may quote a secret.
    private var quote: String
    /// The next thing to do; `nil`: a plan has it, or time.
    package var remedy: String?
    /// What a plan does about it would not help, as a restart where the data is damaged.
    var comesBeforePlan = false
    /// It is seen to end by itself, or a step of the plan ends it.
    package var isSeenTo = false
    /// Whether another concern explains this one, so that its own remedy would not help. See `RootCauses`.
    var isConsequence = false
    /// Whether it explains another concern, and none explains it.
    var isRootCause = false

    /// - Parameter quote: follows the text as it is.
    init(
        code: ProblemCode?, _ kind: Kind, _ level: Level, _ object: Object, _ text: Sentence,
        quote: String = "", remedy: String? = nil
    ) {
        (self.code, self.kind, self.level, self.object) = (code, kind, level, object)
        (own, self.quote, self.remedy) = (text, quote, remedy)
    }

    /// A concern with a finished text. A string literal selects the initializer above, and so keeps its typed parts.
    @_disfavoredOverload
    init(
        code: ProblemCode?, _ kind: Kind, _ level: Level, _ object: Object,
        _ text: some StringProtocol,
        quote: String = "", remedy: String? = nil
    ) {
        self.init(
            code: code, kind, level, object, Sentence(verbatim: text), quote: quote, remedy: remedy)
    }

    /// - Parameter reason: why it could not be looked at; `nil`: nobody did.
    init(unseen object: Object, _ reason: String?) {
        let code: ProblemCode =
            if case .server = object { .serverUnreachable } else { .stateUnknown }
        self.init(
            code: code, .unseen, .warning, object, "\(object) could not be checked: ",
            quote: reason ?? "no check was attempted")
    }

    /// The whole of it, as a clause.
    package var text: String { sentence.description }

    /// `text` with its typed parts.
    var sentence: Sentence {
        (own + Sentence(verbatim: quote)).transformed {
            $0.hasSuffix(".") && !$0.hasSuffix("..") ? String($0.dropLast()) : $0
        }
    }

    /// How a cluster is that has it.
    var health: Health {
        switch kind {
        case .cluster: .down
        case .replica, .etcd, .part: .degraded
        case .etcdSpace, .archive, .backup: level == .critical ? .degraded : .healthy
        case .unseen: .unknown
        default: .healthy
        }
    }

    /// Something does not work or could not be looked at, and nothing ends that by itself.
    package var isAlarm: Bool { health != .healthy && !isSeenTo }

    /// - Parameter touched: what steps of the plan make, change or remove.
    /// - Returns: `nil` where it could not be looked at, and is made anew.
    func beside(_ touched: Set<Object>) -> Concern? {
        guard health != .healthy, touched.contains(object) else { return self }
        var concern = self
        concern.isSeenTo = true
        return kind == .unseen ? nil : concern
    }

    mutating func append(quote text: String) { quote = quote.withoutFinalPeriod + text }

    /// The same concern in other words.
    func with(text: Sentence) -> Concern {
        var concern = self
        (concern.own, concern.quote) = (text, "")
        return concern
    }

    func redacted(by redactor: Redactor) -> Concern {
        var concern = quoteRedacted(by: redactor)
        concern.own = own.transformed(by: redactor.redact)
        concern.remedy = remedy.map(redactor.redact)
        return concern
    }

    /// A gap in a text of the manifest would tell its author which of his guesses is a secret.
    func quoteRedacted(by redactor: Redactor) -> Concern {
        var concern = self
        concern.quote = redactor.redact(quote)
        return concern
    }
}

extension Sentence.StringInterpolation {
    package mutating func appendInterpolation(_ object: Concern.Object) {
        switch object {
        case .server(let name): appendInterpolation(name)
        case .member(let name): appendInterpolation(name)
        case .container(let address): appendInterpolation(address)
        case .cluster, .other: appendLiteral(object.description)
        }
    }
}

extension Concern {
    /// The warning that an operational check of `verify` fails.
    init(failureOf check: Promise) {
        self = Concern(
            code: .operationalCheckFailed, .check, .warning, .other(check.code.id),
            "\(check.code.id) fails: ", quote: check.measured, remedy: check.remedy)
    }
}

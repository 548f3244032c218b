/// Reads what the question prints.
extension PostgresActivity {
    /// - Parameter logins: the databases in which the program tried a login, in that order.
    package init(_ output: [UInt8], logins: [String] = []) throws(AnswerProblem) {
        let lines = output.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let first = lines.first ?? []
        isFull = first.elementsEqual("full".utf8)
        if first.starts(with: "hung ".utf8) {
            hang = Hang(rawValue: Self.words(first.dropFirst(5)))
        }
        isBusy = isFull || hang != nil || first.elementsEqual("busy".utf8)
        if !isBusy, !first.isEmpty {
            isKnown = true
            read(try Answer("PostgreSQL", Array(first)).json)
        }
        try read(lines.dropFirst(), databases: logins)
    }

    /// What Postgres says. Each part has all of its fields, or is `null`.
    private mutating func read(_ json: JSONValue) {
        archives = json["archives"]?.bool
        archiveWaits = json.integer("waits")
        calm = json.integer("calm")
        crashed = json.integer("crashed")
        failoverSlots = json.names("failoverSlots") ?? []
        growth = json.integer("growth").map { ByteCount($0) }
        closedDatabases = json["closedDatabases"]?.object?.compactMapValues {
            $0.string.flatMap(Closure.init)
        }
        hasChecksums = json["checksums"]?.bool
        waitsForStandby = json["waitsForStandby"]?.bool
        isPrimary = json["primary"]?.bool
        isReadOnly = json["readOnly"]?.bool
        oldPasswords = json.names("md5") ?? []
        readAtStart = json["readAtStart"]?.array.map { Set($0.compactMap(\.string)) }
        readOnlyDatabases = json.names("readOnlyDatabases")
        reign = json.integer("reign")
        rewound = json.integer("rewound")
        slots = json.names("slots") ?? []
        logicalSlots = json.names("logicalSlots")
        unconfirmed = json.integer("unconfirmed").map { Int($0) }
        waiting = Int(json.count("locks"))

        transaction = json["transaction"].flatMap(OpenTransaction.init)
        oldest = json["oldest"].flatMap(OpenTransaction.init)
        blocker = json["blocker"].flatMap(OpenTransaction.init)
        idleSlot = json.part("slot").flatMap(IdleSlot.init)
        slowReader = json.part("reader").flatMap(IdleSlot.init)
        clients = json.part("clients").map {
            Clients(
                sessions: $0.count("sessions"), busy: $0.count("busy"),
                listeners: $0.count("listeners"))
        }
        connections = json.part("connections").map {
            Connections(open: Int($0.count("open")), allowed: Int($0.count("allowed")))
        }
        numbers = json.part("numbers").map {
            Numbers(
                left: $0.count("left"), database: $0.short("database"), usual: $0.count("most"),
                holder: json["holder"]?.string?.cut(toBytes: 240).printable)
        }
        prepared = json.part("prepared").map {
            Prepared(
                seconds: $0.count("seconds"), name: $0.short("name"),
                database: $0.short("database"), isWaitedFor: $0["waited"]?.bool == true)
        }
        readCopies(json)
    }

    private mutating func readCopies(_ json: JSONValue) {
        archiving = json.part("archiving").map {
            ArchiveFailure(
                seconds: $0.integer("seconds"), file: $0.short("file"),
                reason: $0["hangs"]?.bool == true ? "the archive command is hanging" : nil)
        }
        copies = Int(json.count("copies"))
        if archiving != nil {
            stuckCopies = min(Int(json.count("waiting")), copies)
            copies -= stuckCopies
        }
        guard copies == 1 else { return }
        copy = json.part("copy").map {
            Copying(
                began: $0.count("began"), seconds: $0.count("seconds"),
                done: ByteCount($0.count("done")), total: $0.integer("total").map { ByteCount($0) })
        }
    }

    /// The other lines begin with a word for what they are about, and those of its log with a time.
    private mutating func read(_ lines: ArraySlice<ArraySlice<UInt8>>, databases: [String])
        throws(AnswerProblem)
    {
        func after(_ mark: String) -> [ArraySlice<UInt8>] {
            lines.filter { $0.starts(with: mark.utf8) }.map { $0.dropFirst(mark.utf8.count) }
        }
        size = after("size ").first.flatMap(Self.number).map { ByteCount($0) }
        uptime = after("up ").first.flatMap(Self.number)
        fenceProgram = after("fence ").first.map { String(decoding: $0.prefix(64), as: UTF8.self) }
            .flatMap { $0.count == 64 && $0.allSatisfy(\.isHexDigit) ? $0 : nil }
        let mismatches = after("collations ").first.flatMap { try? JSONText.value(of: $0) }?.array
        if let mismatches, !mismatches.isEmpty {
            collationMismatches = mismatches.prefix(20).map {
                CollationMismatch(
                    databases: $0.names("databases") ?? [], recorded: $0.short("recorded"),
                    actual: $0.short("actual"))
            }
        }
        let extensions = after("extension ").compactMap(Self.outdated)
        outdated = Array(extensions.filter { $0.old != $0.new }.prefix(100))
        let updated = extensions.filter { Spilo.updatedExtensions.contains($0.name) }
        updatedAtPromotion = updated.isEmpty ? nil : Array(updated.prefix(600))
        let unlogged = after("unlogged ")
        unloggedTables = unlogged.prefix(1000).compactMap(Self.unloggedTable)
        hasUnlistedTables =
            unloggedTables.count < unlogged.count || !after("unread").isEmpty ? true : nil
        certificate = Self.certificate(after("certificate "))
        settings = lines.lazy.compactMap(Self.settings).first
        func row(_ key: String) throws(AnswerProblem) -> [JSONValue]? {
            guard let line = lines.first(where: { $0.starts(with: "{\"\(key)\"".utf8) }) else {
                return nil
            }
            // A role's name can be in any encoding.
            let text = String(decoding: line, as: UTF8.self)
            return try Answer("PostgreSQL", Array(text.utf8)).json[key]?.array
        }
        overrides = try row("overrides")?.prefix(SettingOverride.limit + 1).map(
            SettingOverride.init)
        logins = try row("logins")?.prefix(1000).map(StoredLogin.init)
        damagedPage = after("corrupt ").first.flatMap { line in
            let words = line.split(separator: UInt8(ascii: " "))
            return words.first.map {
                DamagedPage(
                    seconds: Self.number($0) ?? 0,
                    database: words.dropFirst().first.map { Self.words($0.prefix(64)) } ?? "")
            }
        }
        damage = after("damaged ").first.map(Self.words)
        readCrashes(after("crashed "))
        continuingError = Self.continuingError(after("error "))
        configurationError = after("invalid ").last.map(Self.configurationError)
        failedLogin = after("rejected ").first.flatMap { Self.failedLogin($0, among: databases) }
        if isKnown, let line = after("untried ").first {
            uncheckedDatabase = Self.database(line, among: databases) ?? "postgres"
        }
        loginError = after("unreachable ").first.map(Self.words)
        if archiving?.reason == nil { archiving?.reason = after("archive ").first.map(Self.words) }
        refusal = lines.lazy.compactMap(Self.refusal).first
        for line in lines where complaint == nil && line.first?.isDigit == true {
            complaint = Self.message(line, levels: ["FATAL", "PANIC"])
            complainedAt = complaint == nil ? nil : Self.time(line)
        }
        refusedUser = complaint.flatMap(Self.refusedUser)
        // What its archiver does while everything else has stopped.
        if let file = after("stopping ").first, file.allSatisfy(\.isHexDigit) {
            complaint =
                "PostgreSQL will stop once its archive command has finished with"
                + " \(Self.words(file))"
            complainedAt = nil
        }
    }

    private static func words(_ text: ArraySlice<UInt8>) -> String {
        String(decoding: text, as: UTF8.self).cut(toBytes: 400).printable
    }

    private static func number(_ text: ArraySlice<UInt8>) -> Int64? {
        Int64(String(decoding: text, as: UTF8.self)).flatMap { $0 >= 0 ? $0 : nil }
    }

    /// Each line is `AGE SEVERITY SQLSTATE MESSAGE`.
    private static func continuingError(_ lines: [ArraySlice<UInt8>]) -> String? {
        var log = ErrorLog()
        for line in lines.suffix(1000) {
            let fields = String(decoding: line, as: UTF8.self).split(separator: " ", maxSplits: 3)
            guard fields.count == 4, let age = Int64(fields[0]) else { continue }
            let (severity, code, message) = (fields[1], fields[2], fields[3].prefix(1000))
            // Messages without a class of their own differ only in their text.
            let detail = code.hasPrefix("0") ? message.filter(\.isLetter).prefix(20) : ""
            log.add(
                "\(severity): \(message)".printable, as: "\(code)\(detail)", age: age,
                isWarning: code.hasPrefix("0") && ["LOG", "WARNING"].contains(severity),
                // One damaged page is enough.
                counts: ["XX001", "XX002"].contains(code) ? .once : nil)
        }
        return log.continuingError()
    }

    /// Each line is `SECONDS SIGNAL`, whose signal may be empty.
    private mutating func readCrashes(_ lines: [ArraySlice<UInt8>]) {
        for line in lines {
            let fields = line.split(separator: UInt8(ascii: " "), maxSplits: 1)
            // The statistics show the same crash a few seconds later than the log.
            guard let age = fields.first.flatMap(Self.number), age - 60 <= crashed ?? .max else {
                continue
            }
            crashed = min(age, crashed ?? age)
            crashSignal = fields.dropFirst().first.map { Self.words($0.prefix(48)) }
        }
    }

    /// PostgreSQL capitalizes some parameters, such as `TimeZone`, unlike its files and the manifest.
    private static func configurationError(_ text: ArraySlice<UInt8>) -> String {
        words(text).replacing(/parameter "\w+"/) { $0.output.lowercased() }
    }

    /// The line is `NUMBER MESSAGE`.
    private static func failedLogin(_ line: ArraySlice<UInt8>, among databases: [String])
        -> FailedLogin?
    {
        let fields = line.split(separator: UInt8(ascii: " "), maxSplits: 1)
        guard fields.count == 2, let name = database(fields[0], among: databases) else {
            return nil
        }
        return FailedLogin(database: name, reason: words(fields[1]))
    }

    private static func database(_ index: ArraySlice<UInt8>, among databases: [String]) -> String? {
        number(index).flatMap { $0 < databases.count ? databases[Int($0)] : nil }
    }

    private static func unloggedTable(_ text: ArraySlice<UInt8>) -> String? {
        // A name can be in any encoding.
        (try? JSONText.value(of: Array(String(decoding: text, as: UTF8.self).utf8))).map {
            "\($0.short("database")).\(($0["name"]?.string ?? "").cut(toBytes: 256).printable)"
        }
    }

    /// Its name is told in a command that people copy.
    private static func outdated(_ text: ArraySlice<UInt8>) -> Extension? {
        guard let json = try? JSONText.value(of: text),
            json.short("name").utf8.areLettersDigits(or: "_-")
        else { return nil }
        return Extension(
            database: json.short("database"), name: json.short("name"), old: json.short("old"),
            new: json.short("new"))
    }

    /// `refuses 2026-12-18 04:00:00.000 UTC,…`, or `refused …` where that was some seconds ago.
    private static func refusal(_ line: ArraySlice<UInt8>) -> Refusal? {
        guard line.starts(with: "refuse".utf8),
            let reason = message(line, levels: ["ERROR", "FATAL", "PANIC"])
        else { return nil }
        return Refusal(
            reason: reason, at: time(line.drop { !$0.isDigit }),
            isNow: line.starts(with: "refuses ".utf8),
            isForRoom: reason.contains("No space left") || reason.contains("wrote only"))
    }

    /// Of `2026-12-18 04:00:00.000 UTC,…` the time and its zone.
    private static func time(_ line: ArraySlice<UInt8>) -> String? {
        let words = String(decoding: line.prefix(40), as: UTF8.self).split { " ,".contains($0) }
        guard words.count >= 3, words[1].utf8.count >= 8, words[2].utf8.count <= 6,
            words[1].utf8.prefix(8).allSatisfy({ $0.isDigit || $0 == UInt8(ascii: ":") }),
            words[2].utf8.areLettersDigits(or: "+-")
        else { return nil }
        return "\(words[1].prefix(8)) \(words[2])"
    }

    /// `notAfter=…`, and `due` where that is soon.
    private static func certificate(_ lines: [ArraySlice<UInt8>]) -> Certificate? {
        guard !lines.isEmpty else { return nil }
        // With what went wrong it says nothing of when it ends.
        do { return try Certificate.read(Array(lines.joined(separator: [10]))) } catch {
            return Certificate()
        }
    }

    /// It is told in a command that people copy.
    private static func refusedUser(in complaint: String) -> String? {
        let words = "password authentication failed for user '"
        guard let start = complaint.firstRange(of: words)?.upperBound else { return nil }
        let user = complaint[start...].prefix { $0.isASCII && ($0.isLetter || $0 == "_") }
        return user.isEmpty ? nil : String(user)
    }

    /// Of a line of csvlog, whose 14th field is the message: after the level, the code and a quote.
    private static func message(_ line: ArraySlice<UInt8>, levels: [String]) -> String? {
        let text = String(decoding: line, as: UTF8.self).replacing("\"\"", with: "'")
        for level in levels {
            guard let start = text.firstRange(of: ",\(level),")?.upperBound else { continue }
            let message = text[start...].dropFirst(6)
            guard message.first == "\"" else { continue }
            return String(message.dropFirst().prefix { $0 != "\"" }).cut(toBytes: 240).printable
        }
        return nil
    }
}

extension PostgresActivity.IdleSlot {
    fileprivate init?(_ json: JSONValue) {
        let name = json.short("name")
        // It is told in a command that people copy.
        guard name.utf8.areLettersDigits(or: "_") else { return nil }
        self.init(
            name: name, isRead: json["active"]?.bool == true,
            held: ByteCount(json.count("held")), growth: ByteCount(json.count("growth")))
    }
}

extension PostgresActivity.OpenTransaction {
    /// `nil` also of a dump that has yet to begin one.
    fileprivate init?(_ json: JSONValue) {
        guard let seconds = json.integer("seconds") else { return nil }
        self.init(
            seconds: seconds, user: json.short("user"), application: json.short("application"),
            pid: json.integer("pid"))
    }
}

extension JSONValue {
    fileprivate func part(_ key: String) -> JSONValue? {
        self[key]?.object == nil ? nil : self[key]
    }
    /// Nothing that is asked for can be below zero, unless a clock was set back.
    fileprivate func integer(_ key: String) -> Int64? { self[key]?.integer.map { max(0, $0) } }
    fileprivate func count(_ key: String) -> Int64 { integer(key) ?? 0 }
    fileprivate func short(_ key: String) -> String {
        (self[key]?.string ?? "").cut(toBytes: 64).printable
    }
    fileprivate func names(_ key: String) -> [String]? {
        self[key]?.array?.prefix(100).compactMap { $0.string?.cut(toBytes: 64).printable }
    }
}

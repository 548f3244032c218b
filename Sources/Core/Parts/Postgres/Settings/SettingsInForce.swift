/// Whether Postgres uses what the manifest declares: Patroni leaves out what Postgres does not take, and says so only
/// in its log.
extension PostgresActivity {
    /// A parameter as Postgres has it.
    package struct Setting: Equatable, Sendable, Codable {
        /// `nil`: a text, one that waits for a restart, or what only this session has.
        package var value: String?
        /// What it counts in: `kB`, `8kB`, `ms`.
        package var unit: String?
    }

    /// `{"settings": {"work_mem": {"value": "64", "unit": "kB"}}}`
    static func settings(_ line: ArraySlice<UInt8>) -> [String: Setting]? {
        guard line.starts(with: "{\"settings\"".utf8), let json = try? JSONText.value(of: line)
        else { return nil }
        return json["settings"]?.object?.mapValues { setting in
            func text(_ key: String) -> String? {
                setting[key]?.string?.cut(toBytes: 64).printable
            }
            return Setting(value: text("value"), unit: text("unit"))
        }
    }
}

extension Postgres {
    /// The declared value of a parameter, whose name is in lower case. The local configuration takes precedence.
    func parameter(_ name: String) -> JSONValue? {
        [spiloConfiguration, configuration].compactMap {
            $0["postgresql"]?["parameters"]?.object?.first {
                $0.key.lowercased() == name && $0.value != .null
            }
        }.first?.value
    }

    /// Parameters that it declares, in small letters, as far as they can be ones. Defaults are left out, so that a
    /// leader that is too busy to answer does not leave every cluster partly checked.
    var parameterNames: [String] {
        let names = [configuration, spiloConfiguration].flatMap {
            ($0["postgresql"]?["parameters"]?.object ?? [:]).filter {
                $0.value != .null && $0.value != FailoverDefaults.fastParameters[$0.key]
            }.keys
        }
        return Set(names.map { $0.lowercased() }).filter {
            !$0.isEmpty && $0.utf8.count < 64 && $0.utf8.areLettersDigits(or: "_.")
        }.sorted()
    }
}

extension Note {
    /// The object of notes about parameters.
    static let parameter = "a parameter of Postgres"
}

extension Draft {
    func tellOfUnusedParameters() {
        guard let leader = situation.health.leading, let settings = leader.activity?.settings
        else { return }
        let readAtStart = leader.activity?.readAtStart
        for (name, declared) in situation.settledParameters(of: leader.name).sorted(by: {
            $0.key < $1.key
        }) {
            let key = name.lowercased()
            if leader.answer?.pendingRestart == true, readAtStart?.contains(key) != false {
                continue
            }
            // `reportOverrides` names the cause.
            if leader.activity?.overrides?.contains(where: { $0.isSystem && $0.name == key })
                == true
            {
                continue
            }
            let words: String
            if let setting = settings[key] {
                guard setting.isUsed(for: declared.plainText, of: key) == false else { continue }
                words = "but PostgreSQL uses \(setting.shown)"
            } else {
                // Those of extensions are known once the extension is loaded.
                guard !key.contains("."), !Self.formerNames.contains(key) else { continue }
                words = "but PostgreSQL does not recognize the parameter"
            }
            notes.append(
                .didNotHelp(
                    object: Note.parameter,
                    what: "\(name): declared \(declared.plainText.cut(toBytes: 64)), \(words)"))
        }
    }

    /// Postgres or Patroni still takes them, and lists them by another name.
    private static let formerNames: Set = [
        "force_parallel_mode", "ssl_ecdh_curve", "wal_keep_segments",
    ]
}

extension Situation {
    /// Declared parameters that Patroni has already.
    fileprivate func settledParameters(of leader: MemberName) -> [String: JSONValue] {
        func parameters(_ configuration: JSONValue?) -> [String: JSONValue] {
            (configuration?["postgresql"]?["parameters"]?.object ?? [:]).filter {
                $0.value != .null && $0.value != FailoverDefaults.fastParameters[$0.key]
            }
        }
        let live = parameters(observed.configuration?.value)
        let dynamic = parameters(desired.postgres.configuration).filter { name, value in
            live[name].map {
                ConfigurationDifference.patch(from: $0, to: value, key: observed.key) == nil
            } ?? false
        }
        guard let address = topology.member(leader)?.address, inPlace[address] == nil,
            tried[address] == nil, case .present(_, let changes) = standing(address),
            changes.isEmpty
        else { return dynamic }
        return dynamic.merging(parameters(desired.postgres.spiloConfiguration)) { $1 }
    }
}

extension Look {
    /// Whether parameters that were just given to Patroni are not in force yet, or still show as a pending restart.
    func awaitsParameters(of earlier: Look) -> Bool {
        let hasRestarts = plan.steps.flatMap(\.guards).contains {
            if case .restartPending = $0 { true } else { false }
        }
        return earlier.plan.steps.contains(where: \.changesParameters)
            && (hasRestarts || !plan.withoutEffect.isSubset(of: earlier.plan.withoutEffect))
    }
}

extension PostgresActivity.Setting {
    /// Whether it is what somebody wrote for it; `nil`: nobody can tell.
    fileprivate func isUsed(for declared: String, of name: String) -> Bool? {
        guard let value else { return nil }
        let isSwitch = Self.flag(declared)
        if ["on", "off"].contains(value) { return isSwitch == (value == "on") }
        guard let used = Double(value) else {
            // `on` has other names where there are several kinds of it.
            guard isSwitch == nil else { return nil }
            let word = declared.lowercased()
            return (Self.otherNames[word] ?? word) == value.lowercased()
        }
        // A file's mode is shown with its zero.
        if value.count > 1, value.hasPrefix("0"), !value.hasPrefix("0.") { return nil }
        let unit = ParameterUnit(unit)
        guard let wanted = unit.amount(declared) else { return false }
        // Postgres chooses by itself, and shows what it chose.
        if wanted < 0 || wanted == 0 && name.hasSuffix("_buffers") { return nil }
        let difference = abs(wanted - used * unit.size)
        return unit.names.isEmpty ? difference <= abs(used) * 1e-5 : difference < unit.size
    }

    /// `64kB`
    fileprivate var shown: String {
        guard let value, let number = Double(value), number > 0 else {
            return value ?? "another value"
        }
        let unit = ParameterUnit(unit)
        let total = number * unit.size
        let best = unit.names.filter { total >= $0.value && (total / $0.value).isWhole }
            .max { $0.value < $1.value }
        return best.map { "\(Int64(total / $0.value))\($0.key)" } ?? value
    }

    static func flag(_ text: String) -> Bool? {
        switch text.lowercased() {
        case "on", "true", "yes", "1": true
        case "off", "false", "no", "0": false
        default: nil
        }
    }

    private static let otherNames = [
        "archive": "replica", "hot_standby": "replica", "debug": "debug2",
    ]
}

extension Double {
    fileprivate var isWhole: Bool { isFinite && self == rounded() && abs(self) < 1e15 }
}

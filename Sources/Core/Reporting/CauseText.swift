// Causes and notes are told by what their JSON says, so that a saved plan reads as the plan did.

extension Cause {
    var json: JSONValue {
        switch self {
        case .field(let name, let from, let to):
            .term("field", ["field": .string(name), "from": .string(from), "to": .string(to)])
        case .setting(let key, let from, let to):
            .term("setting", ["key": .string(key), "from": .string(from), "to": .string(to)])
        case .missing(let what): .term("missing", text: what)
        case .broken(let what): .term("broken", text: what)
        case .topology(let what): .term("topology", text: what)
        case .leftManifest: .term("left_manifest")
        case .changedDefault: .term("changed_default", text: description)
        }
    }
}

extension Note {
    /// The stable code: fixed for each case, except for advice, which brings its own.
    package var code: ProblemCode? {
        switch self {
        case .adopted: .containerAdopted
        case .undeclared: .notInManifest
        case .waiting: .changePostponed
        case .notCompared: .notCompared
        case .advice(let code, _): code
        case .leftForLater: .writePausePostponed
        case .didNotHelp: .changeHadNoEffect
        case .withoutSecrets: .plannedWithoutSecrets
        }
    }

    var json: JSONValue { term.with(code) }

    private var term: JSONValue {
        switch self {
        case .adopted(let address): .term("adopted", object: address.description)
        case .undeclared(let object, let what): .term("undeclared", object: object, text: what)
        case .waiting(let object, let reason): .term("waiting", object: object, text: reason)
        case .advice(_, let text): .term("advice", text: text)
        case .notCompared(let part): .term("not_compared", object: part.object, text: part.reason)
        case .leftForLater(let steps): .term("left_for_later", ["steps": .strings(steps)])
        case .didNotHelp(let object, let what): .term("did_not_help", object: object, text: what)
        case .withoutSecrets(let containers):
            .term("without_secrets", ["not_compared": .strings(containers.map(\.description))])
        }
    }

    /// One line for people, already safe to show.
    package var line: String { json.line }
}

extension JSONValue {
    /// Of a cause or a note: one line for people, already safe to show.
    var line: String {
        let (object, text) = (text("object"), text("text"))
        let words =
            switch type {
            case "field", "setting": lines.joined(separator: "; ")
            case "left_manifest": "no longer in the manifest"
            case "adopted":
                "\(object) was not created by Matriarch, but it matches the manifest and keeps running"
            case "undeclared": "\(object): \(text)"
            case "waiting": "changes to \(object) are postponed: \(text)"
            case "not_compared": "not compared: \(object), because \(text)"
            case "left_for_later":
                "these steps are postponed because they pause writes or depend on a step that does: "
                    + texts("steps").joined(separator: "; ")
            case "did_not_help" where object != Note.parameter:
                "\(object) still differs from the manifest after an apply changed it: \(text)."
                    + " Matriarch retries only when something else changes, or with --accept repeat"
            case "without_secrets" where texts("not_compared").isEmpty:
                "planned without secrets, so apply refuses this plan"
            case "without_secrets":
                "the passwords and other secrets of "
                    + plural(texts("not_compared").count, "container")
                    + " were not compared. This plan was made without secrets, so apply refuses it"
            // Also of a type that another version wrote.
            default: text
            }
        return problemCode.labeling(words).safeForTerminal
    }

    /// The same, with one line for each key that a cause changes.
    var lines: [String] {
        guard type == "field" || type == "setting" else { return [line] }
        return ValueChange.all(
            field: text(type == "field" ? "field" : "key"), from: text("from"), to: text("to")
        )
        .map { "\($0.field.safeForTerminal)  \($0.from) → \($0.to)" }
    }
}

extension Concern {
    /// One line for people, already safe to show.
    package var line: String {
        let end = text.hasSuffix(".") ? "" : "."
        return code.labeling(text + (remedy.map { "\(end) Next: \($0)" } ?? "")).safeForTerminal
    }
}

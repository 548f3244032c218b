extension Template {
    /// Reads `${secret.NAME}`, `${secret.NAME.encoded}` and `${database.FACT}`; `$${` is a literal `${`,
    /// any other `$` itself.
    /// Fails with the reference that is not one of those.
    static func read(_ text: String) -> Result<Template, TemplateFault> {
        var segments: [Segment] = []
        var literal = ""
        var rest = text[...]
        while let start = rest.firstRange(of: "${") {
            literal += rest[..<start.lowerBound]
            rest = rest[start.upperBound...]
            // `$${`
            if literal.hasSuffix("$") {
                literal += "{"
                continue
            }
            guard let end = rest.firstIndex(of: "}") else { return .failure(TemplateFault()) }
            let name = String(rest[..<end])
            guard let segment = segment(name) else {
                return .failure(TemplateFault(reference: name))
            }
            if !literal.isEmpty { segments.append(.literal(literal)) }
            literal = ""
            segments.append(segment)
            rest = rest[rest.index(after: end)...]
        }
        literal += rest
        return .success(Template(literal.isEmpty ? segments : segments + [.literal(literal)]))
    }

    private static func segment(_ name: String) -> Segment? {
        if let fact = DatabaseFact(rawValue: name) { return .database(fact) }
        guard name.hasPrefix("secret.") else { return nil }
        let isEncoded = name.hasSuffix(".encoded")
        let secret = String(name.dropFirst(7).dropLast(isEncoded ? 8 : 0))
        guard TextRule.secretName.isMet(by: secret) else { return nil }
        return isEncoded ? .encodedSecret(SecretName(secret)) : .secret(SecretName(secret))
    }

    /// All of its text that is written in the manifest.
    var literalText: String {
        segments.map { if case .literal(let text) = $0 { text } else { "" } }.joined()
    }
}

/// A `${…}` that says nothing that can be filled in.
struct TemplateFault: Error, Hashable {
    /// `nil`: it has no end.
    var reference: String?

    var found: String {
        reference.map { "the reference \("${\($0)}".shown)" } ?? "a ${ without a closing }"
    }

    var hint: String {
        let reference = reference ?? ""
        if let name = Suggestion.nearest(to: reference, in: DatabaseFact.allCases.map(\.rawValue)) {
            return "did you mean ${\(name)}?"
        }
        return ["secrets.", "env."].contains(where: reference.hasPrefix)
            ? "refer to a secret as ${secret.NAME}" : "write $${ for a literal ${"
    }
}

extension TextRule {
    /// The value of an environment variable.
    static let template = TextRule(
        expectation: "a string in which every ${…} is ${secret.NAME} or"
            + " ${database.host|port|readPort|name|poolerHost|poolerPort}",
        pattern: "^([^$]|\\$(?!\\{)|\\$\\$\\{"
            + "|\\$\\{(secret\\.[A-Za-z_][A-Za-z0-9_-]*(\\.encoded)?|database\\.(host|port|readPort|name|poolerHost|poolerPort))\\})*$",
        accepts: { text in
            if case .success = Template.read(text) { true } else { false }
        },
        hint: { text in
            if case .failure(let fault) = Template.read(text) { fault.hint } else { nil }
        },
        fault: { text in
            if case .failure(let fault) = Template.read(text) { fault.found } else { nil }
        })
}

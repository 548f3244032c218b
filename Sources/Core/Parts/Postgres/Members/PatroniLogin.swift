import LibYAML

/// Who may change a cluster through Patroni's REST API.
package struct PatroniLogin: Hashable, Sendable {
    package var user: String
    package var password: Secret
}

extension PatroniLogin {
    /// Where `restapi.authentication` of a SPILO_CONFIGURATION has one.
    package init?(spiloConfiguration text: String) {
        // Most have none, and every member's text is long.
        guard text.holds("authentication"),
            let login = JSONValue(spiloConfiguration: text)?["restapi"]?["authentication"],
            let user = login["username"]?.string, let password = login["password"]?.string
        else { return nil }
        self.init(user: user, password: Secret(password))
    }

    /// A SPILO_CONFIGURATION with its login taken out, in JSON then; without one the text as it is.
    package static func masked(spiloConfiguration text: String) -> String {
        guard text.holds("authentication"), let settings = JSONValue(spiloConfiguration: text),
            let masked = masked(settings)
        else { return text }
        return masked.canonicalText
    }

    /// - Returns: `nil` where there is no login.
    static func masked(_ settings: JSONValue) -> JSONValue? {
        guard var fields = settings.object, var restAPI = fields["restapi"]?.object,
            restAPI["authentication"] != nil
        else { return nil }
        restAPI["authentication"] = .string(Secret.placeholder)
        fields["restapi"] = .object(restAPI)
        return .object(fields)
    }
}

extension JSONValue {
    /// People write a SPILO_CONFIGURATION in YAML, too; `nil`: it is neither.
    init?(spiloConfiguration text: String) {
        if let value = try? JSONText.value(of: text.utf8) {
            self = value
        } else if let value = YAMLStream.parse(Array(text.utf8)).documents.first?.olderJSON {
            self = value
        } else {
            return nil
        }
    }
}

extension ObservedContainer {
    /// As the container itself was told; `nil` also for one of a saved observation.
    package var patroniLogin: PatroniLogin? {
        guard case .plain(let text)? = environment[Spilo.variables.configuration] else {
            return nil
        }
        return PatroniLogin(spiloConfiguration: text.reveal())
    }
}

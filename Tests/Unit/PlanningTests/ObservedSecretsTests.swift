@testable import Core
import Testing

/// `logs`, `report`, `restart` and others have no secrets of the manifest, and quote the servers.
struct ObservedSecretsTests {
    private func redactor(_ change: (inout ObservedContainer) -> Void) throws -> Redactor {
        var world = try converged()
        world.change("node-2") { $0.files = [:] }
        world.change(container: "postgres-2", on: "node-2", change)
        return world.observed.redactor()
    }

    @Test("the passwords of containers that somebody made by hand must be known, too")
    func byHand() throws {
        let redactor = try redactor {
            $0.environment = [
                "POSTGRES_PASSWORD": ObservedText("Sunny-Harbor-1"),
                "LICENSE_KEY": ObservedText("Sunny-Harbor-2"),
                "DATABASE": ObservedText("postgres://app:Sunny%2FHarbor-3@db/shop?sslmode=require"),
                "OPTIONS": ObservedText("host=db password=Sunny-Harbor-4 user=app"),
                "SPILO_CONFIGURATION": ObservedText(
                    #"{"postgresql":{"authentication":{"rewind":{"password":"Sunny-Harbor-5"}}}}"#),
                "PATRONI": ObservedText(
                    "restapi:\n  authentication:\n    password: Sunny-Harbor-6\n"),
            ]
            $0.command = ["redis-server", "--requirepass", "Sunny-Harbor-7"]
        }
        for word in ["Sunny-Harbor-1", "Sunny-Harbor-2", "Sunny/Harbor-3"]
            + (4...7).map({ "Sunny-Harbor-\($0)" })
        {
            #expect(redactor.redact("tried \(word) in vain") == "tried (sensitive) in vain")
        }
        #expect(
            redactor.redact("app at db of shop, sslmode require")
                == "app at db of shop, sslmode require")
    }

    /// A log in which each "postgres" is gone tells the password, and nothing else.
    @Test("a password that is an everyday word is hidden only where it stands as a password")
    func everyday() throws {
        let redactor = try redactor {
            $0.environment = [
                "POSTGRES_PASSWORD": ObservedText("postgres"),
                "AUTH_SECRET": ObservedText("postgres-2"),
                "PASSWORD_ENCRYPTION": ObservedText("scram-sha-256"),
                "API_TOKEN_LIFETIME": ObservedText("86400000"),
            ]
        }
        for text in ["postgres-2: postgres starts with scram-sha-256", "for 86400000 ms"] {
            #expect(redactor.redact(text) == text)
        }
        #expect(redactor.redact("password=postgres") == "password=(sensitive)")
    }

    @Test("an apply knows the secrets of the manifest and those of the servers")
    func both() throws {
        var world = try converged()
        world.change(container: "postgres-2", on: "node-2") {
            $0.environment["OLD_PASSWORD"] = ObservedText("Sunny-Harbor-1")
        }
        let redactor = world.observed.redactor(besides: Secrets(["new": Secret("Sunny-Harbor-2")]))
        #expect(
            redactor.redact("Sunny-Harbor-1, Sunny-Harbor-2, s3cret-super")
                == "(sensitive), (sensitive), (sensitive)")
    }
}

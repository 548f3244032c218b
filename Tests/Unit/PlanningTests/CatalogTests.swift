import Foundation
import TestCluster
import Testing

@testable import Core

@Suite("Declared roles")
struct CatalogTests {
    /// A cluster that has all these roles as an apply left them.
    private func world(_ roles: [String: Catalog.Role]) throws -> World {
        var world = try converged()
        world.desired.postgres.catalog.roles = roles
        for name in world.desired.postgres.catalog.secretNames {
            world.secrets.values[name] = Secret("s3cret-of-\(name)")
        }
        let marks = PasswordMarks(try look(world).blueprint)
        let seen = roles.map { name, role in
            (name, ObservedCatalog.Role(login: true, given: [], mark: marks?.mark(of: name, role)))
        }
        world.observed.catalog = .known(ObservedCatalog(roles: .init(uniqueKeysWithValues: seen)))
        return world
    }

    private func look(_ world: World) throws -> Look {
        try Look(
            world.desired, world.secrets, world.observed, options: PlanOptions(),
            key: ContentKey(world.desired.name, world.secrets, cost: 2))
    }

    @Test("a verifier must be that of RFC 7677, and none is made of what clients write otherwise")
    func verifier() throws {
        let salt = try #require(Data(base64Encoded: "W22ZaJ0SNY7soEsUEjb6gQ=="))
        #expect(
            Verifier.of(Secret("pencil"), salt: Array(salt)).reveal()
                == "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY="
                + ":wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=")
        for text in ["a\u{A0}b", "u\u{308}", "\u{FB01}", "\0"] {
            #expect(Verifier.of(Secret(text), for: "web", in: "crm") == nil)
        }
    }

    @Test("of ten thousand roles, the one whose secret changed must get it, and not as text")
    func many() throws {
        let names = (0..<10_000).map { "role-\($0)" }
        var world = try world(
            .init(uniqueKeysWithValues: names.map { ($0, .init(password: SecretName($0))) }))
        world.secrets.values["role-7"] = Secret("another-s3cret")
        let look = try look(world)
        #expect(
            look.plan.steps.flatMap(\.causes).map(\.description)
                == ["the password of the role role-7 is set from the secret role-7"])
        let task = try #require(look.plan.steps.first?.action.task as? GiveRoles)
        let sql = try task.script(look.blueprint)
        #expect(sql.contains("PASSWORD 'SCRAM-SHA-256$") && !sql.contains("s3cret"))
    }

    @Test("a reviewed plan must differ from one with another password")
    func reviewed() throws {
        var world = try world(["web": .init(password: "web")])
        let contents = try ["one-s3cret", "another-s3cret"].map { text in
            world.secrets.values["web"] = Secret(text)
            return try look(world).plan.steps.map(\.contents)
        }
        #expect(contents[0] != contents[1])
    }

    @Test(
        "rules must let a role in from its own networks alone, and be read back as they were",
        arguments: [["10.0.8.0/24"], ["10.0.8.0/24", "servers"], ["10.0.8.7", "fd00::/8"]])
    func rules(from: [String]) throws {
        var desired = World.three().desired
        desired.postgres.catalog.roles = [
            "reports": .init(from: from), "web": .init(needsTLS: true),
        ]
        func lines() -> [String] {
            RoleRules(desired).lines(plain: ["all"])
        }
        let written = lines()
        let rules = AccessRules(written + ["host all all all md5"])
        func letsIn(_ role: String, _ origin: AccessRules.Origin) -> Bool {
            rules.letIn(role, to: ["all"], from: origin)
        }
        #expect(letsIn("reports", .server("10.0.8.7")) && letsIn("web", .server("10.0.9.7")))
        #expect(!letsIn("reports", .server("10.0.9.7")))
        for origin in [AccessRules.Origin.server("10.0.0.12"), .server("172.18.0.1", isOwn: true)] {
            #expect(letsIn("reports", origin) == from.contains("servers"))
        }
        desired.postgres.catalog.roles = RoleRules.roles(in: written + [RoleRules.end], of: desired)
        #expect(lines() == written)
    }

    /// Its rule would have let a public network in without TLS, which the later ones refuse.
    @Test("a role's network must not get past the rule that strangers need TLS")
    func strangers() {
        var desired = World.three().desired
        desired.postgres.catalog.roles = ["web": .init(from: ["10.1.0.0/16", "192.0.2.0/24"])]
        #expect(
            RoleRules(desired).lines(plain: ["10.0.0.0/8"]) == [
                "host all \"web\" 10.1.0.0/16 md5", "hostssl all \"web\" 192.0.2.0/24 md5",
                "host all \"web\" all reject",
            ])
    }
}

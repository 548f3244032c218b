@testable import Core
import Testing

@Suite("What the database lets through")
struct SpiloUsersTests {
    /// The owner could not log in: the database had `&amp;`.
    @Test("a new cluster gets no password that Spilo would change; a running one goes on with it")
    func escapedPasswords() throws {
        for character in "&<>\"'" {
            var world = World.three()
            world.secrets = Secrets([
                "superuser": Secret("s3cret\(character)super"), "patroni": Secret("s3cret-patroni"),
                "replication": Secret(#"s3cret-$`\%{}#;standby"#),
            ])
            let new = try world.plan()
            #expect(
                new.blockers == [
                    Blocker(
                        object: "secret superuser",
                        seen: "the password contains one of the characters &"
                            + " < > \" '",
                        expected: "a password without these characters",
                        remedy:
                            "Choose another password. Spilo would HTML-escape this password before"
                            + " storing it in the database, so logins with it would fail.",
                        code: .passwordUnsupportedCharacters)
                ])
            #expect(!new.steps.contains { $0.id == "bootstrap:postgres-1" })
            try world.observeConverged()
            let running = try world.plan()
            #expect(running.steps == [] && running.blockers == [])
            #expect(
                running.notes == [
                    .advice(
                        .passwordHtmlEscaped,
                        "Spilo HTML-escaped the password in the secret superuser before storing"
                            + " it in the database. To log in, type &amp; for &, &lt; for <, &gt; for >,"
                            + " &quot;"
                            + " for \" and &#x27; for '")
                ])
        }
    }

    /// A password that was reset to the secret's own text passed the check, although the members send it escaped.
    @Test("only the escaped form of a password lets the members log in")
    func unescapedPassword() throws {
        var world = World.three()
        world.secrets = Secrets([
            "superuser": Secret("s3cret&super"), "patroni": Secret("s3cret-patroni"),
            "replication": Secret("s3cret-standby"),
        ])
        try world.observeConverged()
        func fault(digest: String) -> StoredLogin.Fault? {
            let row: [String: JSONValue] = [
                "rolname": .string("postgres"), "fingerprint": .string("4096:c2FsdA==:\(digest)"),
            ]
            var activity = PostgresActivity(isKnown: true)
            activity.logins = [StoredLogin(.object(row))]
            var observed = world.observed
            observed.activity = ["postgres-1": .known(activity)]
            observed.checkLogins(of: world.desired)
            return observed.activity?["postgres-1"]?.value?.logins?.first?.fault
        }
        // The SHA-256 of the SCRAM verifiers for `s3cret&amp;super` and `s3cret&super`.
        let escaped = "cf3c003467a9daaba49219624f3f60e1bc9b828439cced38d1c4571e402c8bd4"
        let unescaped = "c060b8c5509172882e10aec24d73aa3727593b8637b5d93a3b1296e7068e7dd2"
        #expect(fault(digest: escaped) == nil)
        #expect(fault(digest: unescaped) == .otherPassword)
    }

    /// It could not log in, and apply waited ten minutes for it.
    @Test("a first service of Supabase must wait until its role can be made")
    func withoutRoles() throws {
        var world = try converged()
        world.desired.secrets["supabase_auth_admin"] = .environment("C")
        world.secrets = Secrets([
            "superuser": Secret("s3cret-super"), "replication": Secret("s3cret-standby"),
            "patroni": Secret("s3cret-patroni"), "supabase_auth_admin": Secret("s3cret-auth"),
        ])
        world.desired.services = [
            Service(
                name: "auth", kind: .auth, nodes: ["node-1"], image: ImageReference("a:1"),
                environment: [
                    "PASSWORD": Template([.secret("supabase_auth_admin")])
                ])
        ]
        func isMade(_ world: World) throws -> Bool {
            try world.plan().steps.contains { $0.id == "create:auth@node-1" }
        }
        #expect(try isMade(world))
        world.lose("node-3", members: ["postgres-3"], etcd: ["etcd-3"])
        #expect(try !isMade(world))
    }

    @Test("a database that an earlier script prepared is mended, and the plan says what was open")
    func openDoor() throws {
        var world = World.three {
            $0.services = [
                Service(name: "rest", kind: .rest, nodes: ["node-1"], image: ImageReference("r:1"))
            ]
        }
        try world.observeConverged()
        #expect(try world.plan().steps == [])
        let path = "state/database.json"
        let marker = try #require(world.observed.nodes["node-1"]?.value?.files[path])
        guard case .plain(let text) = marker.content else { throw NoMarker() }
        let second = text.reveal().replacing(#""realtime":true,"#, with: "")
        world.change("node-1") { $0.files[path] = ObservedFile(second, mode: marker.mode) }
        #expect(try world.plan().steps == [])
        world.desired.services[0].kind = .realtime
        #expect(
            try world.plan().steps.first { $0.id == "database:crm" }?.causes.first?.description
                .hasPrefix(
                    "the schema, roles and publication for the realtime service are missing")
                == true)
        world.desired.services[0].kind = .rest
        let first = second.replacing(#""revision":2"#, with: #""revision":1"#)
        world.change("node-1") { $0.files[path] = ObservedFile(first, mode: marker.mode) }
        let steps = try world.plan().steps
        #expect(steps.map(\.id) == ["database:crm"])
        #expect(
            steps.first?.causes == [
                .broken(
                    "the role anon and the other API roles can become superuser through extensions"
                        + " such as"
                        + " set_user. This step revokes that access"),
                .topology("existing objects and data are kept"),
            ])
    }

    /// Since August 2026 Postgres loads wal2json only for roles that were allowed to. A database that was
    /// prepared before knew nothing of that, and Realtime got no more changes after the next image.
    @Test("a new image must be told what Realtime may load, once its members have it")
    func realtimeAfterNewImage() throws {
        var world = World.three {
            $0.services = [
                Service(
                    name: "realtime", kind: .realtime, nodes: ["node-1"],
                    image: ImageReference("r:1"))
            ]
        }
        try world.observeConverged()
        #expect(try world.plan().steps == [])
        world.desired.postgres.image = ImageReference("ghcr.io/zalando/spilo-17:4.0-p9")
        let steps = try world.plan().steps
        let last = try #require(steps.lastIndex { $0.id.rawValue.hasPrefix("recreate:postgres") })
        let prepared = try #require(steps.firstIndex { $0.id == "database:crm" })
        #expect(prepared > last && steps[prepared].after.contains(steps[last].id))
        // Also where an older program took the new image, or was cut off before that.
        try world.observeConverged()
        let path = "state/database.json"
        let marker = try #require(world.observed.nodes["node-1"]?.value?.files[path])
        guard case .plain(let text) = marker.content else { throw NoMarker() }
        let image = #""image":"\#(world.desired.postgres.image)","#
        let older = text.reveal().replacing(image, with: "")
        #expect(older != text.reveal())
        world.change("node-1") { $0.files[path] = ObservedFile(older, mode: marker.mode) }
        #expect(
            try world.plan().steps.map(\.causes.first) == [
                .broken(
                    "newer PostgreSQL images prevent the realtime service from reading the"
                        + " WAL unless its"
                        + " output plugin is explicitly allowed. This step allows the plugin")
            ])
    }

    /// `supabase.from('orders').delete()` deleted all rows, where Supabase's own servers refuse it.
    @Test("a DELETE without a filter is refused where the image may have what it takes")
    func unfilteredWrites() throws {
        let plain = ImageReference("ghcr.io/zalando/spilo-17:4.0-p2")
        let own = ImageReference("registry.example/spilo-17-shop:1")
        func world(_ image: ImageReference) throws -> World {
            var world = World.three(image: image) {
                $0.services = [
                    Service(
                        name: "rest", kind: .rest, nodes: ["node-1"], image: ImageReference("r:1"))
                ]
            }
            try world.observeConverged()
            return world
        }
        func steps(_ world: World) throws -> [String] {
            try world.plan().steps.map(\.id.rawValue)
        }
        var guarded = try world(own)
        #expect(try steps(guarded) == [])
        guarded.desired.services[0].allowsUnfilteredWrites = true
        #expect(try steps(guarded) == ["database:crm"])
        #expect(
            try guarded.plan().steps.first?.causes.first
                == .broken(
                    "the rest service rejects a DELETE or UPDATE without a filter. After this"
                        + " step it accepts such requests, which change all rows"))
        // Plain Spilo lacks the library.
        func advice(_ world: World) throws -> Bool {
            try world.plan().notes.contains { "\($0)".contains("allowUnfilteredWrites: true") }
        }
        var unguarded = try world(plain)
        #expect(try advice(unguarded))
        unguarded.desired.services[0].allowsUnfilteredWrites = true
        #expect(try advice(unguarded) == false)
        // Without the library nobody could log in: it is let go before a member lacks it.
        guarded = try world(own)
        guarded.desired.postgres.image = plain
        let there = try steps(guarded)
        let first = try #require(there.firstIndex { $0.hasPrefix("recreate:") })
        #expect(try #require(there.firstIndex(of: "database:crm")) < first)

        // The present image may lack the library, and the next one have it.
        guarded = try world(own)
        let old = guarded.observed.nodes["node-1"]?.value?.files["state/database.json"]
        guarded.desired.postgres.image = ImageReference("registry.example/spilo-17-shop:2")
        let next = try guarded.plan().steps
        let asked =
            "the image may have lacked the safeupdate library. After this step the"
            + " rest service rejects a DELETE"
            + " or UPDATE without a filter"
        #expect(next.last?.id == "database:crm" && next.last?.causes.first == .broken(asked))
        // Also where the apply was cut off before that.
        try guarded.observeConverged()
        #expect(try steps(guarded) == [])
        guarded.change("node-1") { $0.files["state/database.json"] = old }
        #expect(try steps(guarded) == ["database:crm"])
        // An older version of this program did not note the image.
        guard case .plain(let text)? = old?.content else { throw NoMarker() }
        let unnamed = text.reveal().replacing(#""image":"\#(own)","#, with: "")
        #expect(unnamed != text.reveal())
        guarded.change("node-1") {
            $0.files["state/database.json"] = ObservedFile(unnamed, mode: 0o644)
        }
        #expect(try guarded.plan().steps.map(\.causes.first) == [.broken(asked)])

        var open = try world(plain)
        #expect(try steps(open) == [])
        open.desired.postgres.image = own
        let back = try open.plan().steps
        let last = try #require(back.lastIndex { $0.id.rawValue.hasPrefix("recreate:") })
        let prepared = try #require(back.firstIndex { $0.id == "database:crm" })
        #expect(prepared > last && back[prepared].after.contains(back[last].id))
        #expect(
            back[prepared].causes.first
                == .broken(
                    "the rest service accepts a DELETE or UPDATE without a filter, which"
                        + " changes all rows. After this step it rejects such requests, if the"
                        + " PostgreSQL image includes the safeupdate library"))
    }

    /// The library that refuses unfiltered writes is let go before the new image, and Realtime is let read after
    /// it. The first run left word that nothing was missing.
    @Test("an apply that stops before the new image must leave the second preparation to the next")
    func betweenPreparations() throws {
        var world = World.three(image: ImageReference("registry.example/spilo-17-shop:1")) {
            $0.services = [
                Service(
                    name: "rest", kind: .rest, nodes: ["node-1"], image: ImageReference("r:1")),
                Service(
                    name: "realtime", kind: .realtime, nodes: ["node-1"],
                    image: ImageReference("r:1")),
            ]
        }
        try world.observeConverged()
        #expect(try world.plan().steps == [])
        world.desired.services[0].allowsUnfilteredWrites = true
        world.desired.postgres.image = ImageReference("registry.example/spilo-17-shop:2")
        let look = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        let steps = look.plan.steps
        #expect(steps.contains { $0.id == "database:crm:again" })
        let first = try #require(steps.first { $0.id == "database:crm" })
        let markers = try #require(first.action.task as? PrepareDatabase).notes(look.blueprint)
        // Somebody else, or this program by another apply, brings the image.
        for isThere in [false, true] {
            if isThere { try world.observeConverged() }
            world.change("node-1") {
                for file in markers {
                    $0.files[file.path] = ObservedFile(file.content.reveal(), mode: file.mode)
                }
            }
            let next = try world.plan().steps.map(\.id)
            #expect(next.last { $0.rawValue.hasPrefix("database:") } == "database:crm")
            #expect(next.last == "database:crm" || !isThere)
        }
    }

    private struct NoMarker: Error {}
}

import Testing

@testable import Core

@Suite("What one copy of the data has and another has not")
struct DataCopyTests {
    private func copy(
        _ timeline: Int, after branches: [(Int, Int64)] = [], end: Int64,
        births: [Int: String] = [:],
        segments: [String: String] = [
            "000000020000000000000004": "1", "000000030000000000000004": "1",
        ]
    ) -> DataCopy {
        DataCopy(
            system: "7", timeline: timeline,
            branches: branches.map { DataCopy.Branch(timeline: $0.0, end: $0.1) }, births: births,
            segments: segments, end: end)
    }

    @Test("a replica that is behind has nothing more, one that is ahead has the rest")
    func sameTimeline() {
        let (ahead, behind) = (
            copy(3, after: [(1, 10), (2, 20)], end: 90),
            copy(3, after: [(1, 10), (2, 20)], end: 70)
        )
        #expect(behind.beyond(ahead) == nil)
        #expect(ahead.beyond(behind) == DataCopy.Span(timeline: 3, start: 70, isAfter: true))
    }

    @Test("the old leader and the promoted replica part where the timeline was left")
    func splitBrain() {
        let (old, new) = (copy(1, end: 80), copy(2, after: [(1, 50)], end: 60))
        #expect(old.beyond(new) == DataCopy.Span(timeline: 1, start: 50))
        #expect(new.beyond(old) == DataCopy.Span(timeline: 2, start: 50))
        // It stopped before that.
        #expect(copy(1, end: 40).beyond(new) == nil)
        let later = copy(4, after: [(1, 50), (2, 70), (3, 90)], end: 99)
        #expect(
            later.beyond(old) == DataCopy.Span(timeline: 2, start: 50))
        #expect(new.beyond(later) == nil)
        // A replica that ended before the fork lacks all from there on.
        #expect(
            new.beyond(copy(1, end: 40)) == DataCopy.Span(timeline: 1, start: 40, isAfter: true))
    }

    @Test("two promotions to one number are told apart, by their place or by their moment")
    func twoPromotions() {
        let first = copy(2, after: [(1, 50)], end: 60, births: [2: "15:00:01"])
        #expect(
            first.beyond(copy(2, after: [(1, 55)], end: 70))
                == DataCopy.Span(timeline: 2, start: 50))
        #expect(
            copy(2, after: [(1, 55)], end: 70).beyond(first)
                == DataCopy.Span(timeline: 1, start: 50))
        #expect(
            first.beyond(copy(2, after: [(1, 50)], end: 70, births: [2: "15:00:02"]))
                == DataCopy.Span(timeline: 2, start: 50))
        #expect(first.beyond(copy(2, after: [(1, 50)], end: 70, births: [2: "15:00:01"])) == nil)
        // The other was promoted once more since.
        let twice = copy(3, after: [(1, 50), (2, 90)], end: 99, births: [2: "15:00:02"])
        #expect(first.beyond(twice) == DataCopy.Span(timeline: 2, start: 50))
    }

    @Test("where nothing tells that two timelines of one number are the same, each may have more")
    func unknownBirths() throws {
        let own = DataCopy.Span(timeline: 2, start: 50, mayBeShared: true)
        let known = copy(2, after: [(1, 50)], end: 60, births: [2: "15:00:01"], segments: [:])
        let silent = copy(2, after: [(1, 50)], end: 70)
        #expect(known.beyond(silent) == own && silent.beyond(known) == own)
        // One file of the log was written once.
        var other = silent
        other.end = 60
        #expect(other.beyond(silent) == nil)
        other.segments["000000020000000000000004"] = "2"
        #expect(other.beyond(silent) == own)
        // The other was promoted once more since.
        let later = copy(3, after: [(1, 50), (2, 90)], end: 99, segments: [:])
        #expect(silent.beyond(later) == own)
        // Both left it at one place.
        #expect(
            copy(3, after: [(1, 50), (2, 90)], end: 95).beyond(later)
                == DataCopy.Span(timeline: 3, start: 90, mayBeShared: true))

        let world = try converged()
        let look = try Look(world.desired, world.secrets, world.observed, options: PlanOptions())
        var copies = try DataCopies(
            ["postgres-1": .known(silent), "postgres-2": .known(known)], in: look,
            asked: "postgres-1")
        var rest = DataCopy(system: "7", timeline: 2)
        copies.more = ["postgres-2": .known(rest)]
        #expect(copies.aside == [])
        (rest.commits, rest.firstCommit) = (2, "2026-12-21 15:00:01")
        copies.more = ["postgres-2": .known(rest)]
        #expect(copies.aside == ["postgres-2"])
        #expect(
            copies.text(look, .plain).contains(
                "2 transactions since 15:00:01 that postgres-1 may lack"))
    }

    @Test("what the files say is read; an empty directory is no copy")
    func answers() throws {
        let text = """
            system 7721774994981838885
            timeline 2
            branch 1 0/45272E8
            birth 2 2026-12-21 15:11:22.5 UTC
            segment 00000002000000000000000B 3670837560 65536
            end 1/0452
            commits 3
            first 2026-12-21 15:11:24
            last 2026-12-21 15:11:26

            """
        let copy = try #require(try DataCopy.read(Array(text.utf8)))
        #expect(copy.branches == [DataCopy.Branch(timeline: 1, end: 0x45272E8)])
        #expect(copy.births == [2: "2026-12-21 15:11:22.5 UTC"])
        #expect(copy.segments == ["00000002000000000000000B": "3670837560 65536"])
        #expect(copy.end == 0x1_0000_0452 && copy.end?.logPlace == "1/452")
        // As PostgreSQL 19 writes it.
        #expect(Int64(logPlace: "1/00000452") == copy.end)
        #expect(copy.commits == 3 && copy.lastCommit == "2026-12-21 15:11:26")
        #expect(copy.isReadToItsEnd)
        #expect(try DataCopy.read(Array("empty\n".utf8)) == nil)
        #expect(throws: AnswerProblem.self) { try DataCopy.read(Array("sh: not found".utf8)) }
    }

    private func copies(
        _ world: World, keeping asked: MemberName? = nil, _ more: [MemberName: DataCopy] = [:]
    ) throws -> DataCopies {
        let look = try Look(world.desired, world.secrets, world.observed, options: PlanOptions())
        var old = copy(1, end: 80)
        old.lastCommit = "2026-12-21 15:00:01"
        var new = copy(2, after: [(1, 50)], end: 60)
        new.lastCommit = "2026-12-21 15:00:02"
        var copies = try DataCopies(
            ["postgres-1": .known(old), "postgres-2": .known(new), "postgres-3": .known(nil)],
            in: look, asked: asked)
        copies.more = more.mapValues { .known($0) }
        return copies
    }

    @Test("whom Patroni names is proposed, else who has the last transaction")
    func proposal() throws {
        var world = try converged()
        #expect(try copies(world).kept == "postgres-1")
        world.observed.views = [:]
        #expect(try copies(world).kept == "postgres-2")
        world.change("postgres-2") { $0.tags = ["nofailover": .bool(true)] }
        #expect(try copies(world).kept == "postgres-1")
        #expect(try copies(world, keeping: "postgres-2").kept == "postgres-2")
        #expect(throws: UnknownName.self) { try copies(world, keeping: "postgres-3") }
        #expect(throws: UnknownName.self) { try copies(world, keeping: "postgres-9") }
    }

    @Test("the newest data is on the newest timeline, then in the longest log, whatever clocks say")
    func newest() throws {
        var world = try converged()
        func newest(_ copies: [MemberName: Reading<DataCopy?>]) throws -> MemberName? {
            let look = try Look(
                world.desired, world.secrets, world.observed, options: PlanOptions())
            return DataCopies.newest(of: copies, in: look)
        }
        var old = copy(2, end: 99)
        old.lastCommit = "2026-12-21 23:59:59"
        let stopped: [MemberName: Reading<DataCopy?>] = [
            "postgres-1": .known(copy(3, end: 90)), "postgres-2": .known(copy(3, end: 80)),
            "postgres-3": .known(old),
        ]
        #expect(try newest(stopped) == "postgres-1")
        #expect(try newest(stopped.merging(["postgres-1": .known(nil)]) { $1 }) == "postgres-2")
        #expect(try newest(["postgres-1": .unreachable("no image")]) == nil)
        world.change("postgres-1") { $0.tags = ["nofailover": .bool(true)] }
        #expect(try newest(stopped) == "postgres-2")
    }

    @Test("what would be lost by a start is told, with the way to keep it")
    func loss() throws {
        let world = try converged()
        #expect(try copies(world).loss == nil)
        var rest = DataCopy(system: "7", timeline: 2)
        rest.commits = 2
        #expect(
            try copies(world, ["postgres-2": rest]).loss
                == "postgres-2 may have rows that postgres-1 lacks, and those rows would be"
                + " lost; matriarch recover preserves them")
    }

    @Test("data is kept aside where it has, or may have, transactions that the kept one lacks")
    func aside() throws {
        let world = try converged()
        var copies = try copies(world)
        #expect(Set(copies.partings.keys) == ["postgres-1", "postgres-2"])
        #expect(copies.aside == [])
        var rest = DataCopy(system: "7", timeline: 2)
        #expect(try self.copies(world, ["postgres-2": rest]).aside == [])
        rest.isReadToItsEnd = false
        #expect(try self.copies(world, ["postgres-2": rest]).aside == ["postgres-2"])
        (rest.isReadToItsEnd, rest.commits, rest.firstCommit) = (true, 2, "2026-12-21 15:00:01")
        let told = try self.copies(world, ["postgres-2": rest])
        #expect(told.aside == ["postgres-2"])
        let look = try Look(world.desired, world.secrets, world.observed, options: PlanOptions())
        #expect(
            told.text(look, .plain).contains("2 transactions since 15:00:01 that postgres-1 lacks"))
        #expect(told.text(look, .plain).contains("has no data"))
        // What was read in part only may end later.
        copies.copies["postgres-2"] = .known(DataCopy(system: "7", isReadToItsEnd: false))
        #expect(copies.aside == ["postgres-2"])
        #expect(copies.text(look, .plain).contains("unknown: WAL not fully read"))
        rest.isReadToItsEnd = false
        #expect(
            try self.copies(world, ["postgres-2": rest]).text(look, .plain).contains(
                "may have transactions that postgres-1 lacks: its WAL could not be fully read"))
        var other = DataCopy(system: "8", end: 60)
        other.hasTablespaces = true
        copies.copies["postgres-2"] = .known(other)
        #expect(copies.obstacles == ["postgres-2 has tablespaces outside of its data directory"])
        (other.hasTablespaces, other.room) = (false, .mebibytes(10))
        copies.copies["postgres-2"] = .known(other)
        #expect(copies.obstacles == [])
        var own = copy(1, end: 80)
        own.size = .mebibytes(20)
        copies.copies["postgres-1"] = .known(own)
        #expect(copies.obstacles == ["postgres-2 has 10 MiB free, and a new copy needs 20 MiB"])
    }

    /// The copy filled the disk of the log, and nobody could write.
    @Test("the data that is kept is copied only where each of its disks has room for that")
    func room() throws {
        var copies = try copies(try converged())
        var own = copy(1, end: 80)
        (own.size, own.room) = (.mebibytes(2000), .mebibytes(9000))
        (own.logSize, own.logRoom) = (.mebibytes(1024), .mebibytes(9000))
        copies.copies["postgres-1"] = .known(own)
        #expect(copies.whyNotCopied == nil)
        own.logRoom = .mebibytes(1536)
        copies.copies["postgres-1"] = .known(own)
        #expect(
            copies.whyNotCopied
                == "postgres-1 has 1.5 GiB free, and a copy of its WAL takes 1.0 GiB")
        own.room = .mebibytes(3000)
        copies.copies["postgres-1"] = .known(own)
        #expect(
            copies.whyNotCopied
                == "postgres-1 has 2.9 GiB free, and a copy of its data takes 1.9 GiB")
    }

    @Test("who leads beside the kept one may write until it stops, and so do those that follow it")
    func leadsToo() throws {
        var world = try converged()
        world.change("postgres-2") { $0.role = .leader }
        var copies = try copies(world)
        copies.copies["postgres-3"] = .known(copy(2, after: [(1, 50)], end: 50))
        #expect(copies.aside == ["postgres-2", "postgres-3"])
    }
}

import Testing

@testable import simulate

@Suite("A server that is taken over while a pipeline applies")
struct TakeoverTests {
    private func problems(_ seeds: ClosedRange<UInt64>) async throws -> [String] {
        try await apart {
            Seeds(
                first: seeds.lowerBound, count: UInt64(seeds.count), jobs: 2, only: .takeovers
            ).play(try Starts()).failures.map(\.text)
        }
    }

    @Test("reaches no other server, whatever it answers")
    func many() async throws {
        #expect(try await problems(1...Scale.takeovers) == [])
    }

    /// It led, and said that it was on another timeline.
    @Test("has no replica restarted that streams")
    func leader() async throws {
        #expect(try await problems(1225...1225) == [])
    }

    /// Its server was off: the liar got the passwords.
    @Test("takes no name of a member that others list on a server that is off")
    func unseen() async throws {
        #expect(try await problems(28545...28545) == [])
    }

    /// The one server that could have told was off: the liar got the passwords.
    @Test("is no member where no new one goes, while those who could tell are not seen")
    func unconfirmed() async throws {
        #expect(try await problems(40_017_348...40_017_348) == [])
    }

    /// The manifest wanted one member less, and the liar said who is known.
    @Test("does not choose which other server loses its member")
    func chooses() async throws {
        #expect(try await problems(56767...56767) == [])
    }
}

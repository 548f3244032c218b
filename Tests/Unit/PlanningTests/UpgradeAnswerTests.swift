@testable import Core
import Testing

@Suite("What servers report about versions")
struct UpgradeAnswerTests {
    @Test(
        "quarterly releases are counted by the schedule, without unscheduled ones",
        arguments: [
            (170_006, "2026-12-27", 5), (170_012, "2026-12-27", 0), (170_012, "2027-02-16", 1),
            (170_008, "2026-03-01", 0), (170_009, "2026-06-01", 1), (180_000, "2025-12-01", 1),
            (180_001, "2026-12-27", 4), (150_014, "2026-12-27", 5), (160_004, "2024-12-01", 1),
            (130_022, "2030-01-01", 1), (190_001, "2027-03-01", 1), (170_099, "2026-12-27", 0),
        ])
    func releasesBehind(version: Int, day: String, count: Int) throws {
        let now = try #require(Moments.seconds(of: day + "T00:00:00Z"))
        #expect(ReleaseCalendar.releases(after: version, at: now) == count)
    }

    @Test("an image's newest version is read from its PATH, whatever its name")
    func imageFacts() {
        let path = ObservedText("/usr/bin:/usr/lib/postgresql/18/bin")
        let facts = Spilo.facts(in: ["PGROOT": ObservedText("/x"), "PATH": path])
        #expect(
            Spilo.image(ImageReference("database:1"), reporting: facts).majorVersions == 14...18)
        #expect(Spilo.facts(in: ["PATH": path]) == nil)
    }

    private static let directories =
        "current 17 7002 1790000900\naside 15 7001 1790000000\nlisted\n"
    private static let survey = """
        {"bytes":9,"hasChecksums":true,"isArchiving":false,"logicalSlots":[],"subscriptions":[],"md5Roles":[],\
        "tablespaces":[],"preparedTransactions":0,"availableExtensions":[],"databases":[{"name":"a","relations":1000,\
        "largeObjects":0,"catalogBytes":9,"extensions":[],"usesLibcCollation":true}]}
        """
    private static let rehearsal = """
        {"version":18,"image":"a:1","finishedAt":9,"downtimeSeconds":6.5,"pgUpgradeSeconds":6,"problems":["x"]}
        """

    @Test("a truncated answer is an error, never a shorter list")
    func truncation() throws {
        let bytes = Array(Self.directories.utf8)
        #expect(try VersionedData.list(in: bytes).map(\.version) == [17, 15])
        for count in 0..<bytes.count - 1 {
            #expect((try? VersionedData.list(in: Array(bytes.prefix(count)))) == nil)
        }
    }

    @Test("a damaged answer is refused, or gives figures that can be printed")
    func mutations() throws {
        #expect(try UpgradeSurvey(output: Array(Self.survey.utf8)).estimatedPause > 0)
        #expect(Rehearsal(printed: Array(Self.rehearsal.utf8))?.lines.count == 3)
        for text in [Self.directories, Self.survey, Self.rehearsal] {
            let bytes = Array(text.utf8)
            for position in bytes.indices {
                for insertion in ["-", "e99", "99999999999999999999", "\n", "\"", "\0"] {
                    let damaged = Array(bytes[..<position] + insertion.utf8 + bytes[position...])
                    let versions = (try? VersionedData.list(in: damaged))?.map(\.version) ?? []
                    let pause =
                        (try? UpgradeSurvey(output: damaged))?.estimatedPause
                        ?? Rehearsal(printed: damaged)?.forecast ?? 0
                    #expect(versions.allSatisfy { $0 >= 0 } && (0..<1e9).contains(pause))
                }
            }
        }
    }
}

@testable import Core
import Testing

@Suite struct DataPlaceTests {
    @Test("a list that was cut short is unknown, because it could omit a tablespace")
    func incomplete() throws {
        let text = "wal\tpresent\t/wal\t\ntablespace\tmissing\t/my cold\t\"Cold\"\n"
        #expect(
            try DataPlace.list(in: Array((text + "listed\n").utf8)) == [
                DataPlace(kind: .wal, path: "/wal"),
                DataPlace(kind: .tablespace, path: "/my cold", name: "\"Cold\"", isMissing: true),
            ])
        for broken in ["", text, "tablespace\tpresent\nlisted\n"] {
            #expect(throws: AnswerProblem.self) { try DataPlace.list(in: Array(broken.utf8)) }
        }
    }

    @Test("a tmpfs or an anonymous volume inside the data volume does not keep data")
    func temporaryMounts() throws {
        let text = """
            {"Id": "a", "Image": "i", "State": {"Status": "running"},
             "Config": {"Image": "spilo", "Labels":
               {"com.docker.compose.project": "p", "com.docker.compose.service": "s"}},
             "HostConfig": {"Tmpfs": {"/home/postgres/pgdata/fast": ""}},
             "Mounts": [
               {"Type": "volume", "Name": "p_s", "Destination": "/home/postgres/pgdata"},
               {"Type": "volume", "Name": "\(String(repeating: "a", count: 64))",
                "Destination": "/home/postgres/pgdata/cold"}]}
            """
        var container = try #require(
            try DockerAnswer.container(
                Answer("docker inspect", Array(text.utf8)).json, project: "p", image: nil))
        container.dataPlaces = .known(
            ["fast", "cold/a", "colder"].map {
                (name: String) in
                DataPlace(kind: .tablespace, path: "/home/postgres/pgdata/\(name)", name: name)
            })
        #expect(container.strayData(as: .postgres("s")).map(\.place.name) == ["fast", "cold/a"])
    }
}

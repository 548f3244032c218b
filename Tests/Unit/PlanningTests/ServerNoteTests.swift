@testable import Core
import Testing

@Suite("Notes on servers") struct ServerNoteTests {
    /// As 895f33c left it.
    private func isAsBefore<Content>(
        _ note: ServerNote<Content>, _ content: Content, _ text: String
    ) -> Bool {
        let file = ObservedFile(text + "\n", mode: 0o600)
        return note.content(on: ObservedNode(files: [note.path: file])) == content
            && note.file(content).content.reveal() == text + "\n"
    }

    @Test("what a release left must be read whole, and be written so that it reads it")
    func released() {
        #expect(
            isAsBefore(
                Maintenance.note, Maintenance(since: 9, services: ["etcd-1"], lastStart: 7),
                #"{"about":"Written by Matriarch: this server is in maintenance","lastStart":7,"#
                    + #""services":["etcd-1"],"since":9}"#))
        #expect(
            isAsBefore(
                LocalSettings.note.of("pg-1"),
                LocalSettings(container: "4f1c", environment: ["ETCD3_HOSTS": "'a/b'"]),
                #"{"about":"Written by Matriarch: what this container was given since it was made","#
                    + #""container":"4f1c","environment":{"ETCD3_HOSTS":"'a/b'"}}"#))
        #expect(
            isAsBefore(
                TriedChanges.note.of("pg-1"),
                TriedChanges(container: "4f1c", declared: ["memory": "a → \"b\""]),
                #"{"about":"Written by Matriarch: what this container was made for without effect","#
                    + #""container":"4f1c","declared":{"memory":"a → \"b\""}}"#))
        #expect(
            isAsBefore(
                GivenPasswords.note, GivenPasswords(passwords: ["postgres": "a", "standby": "b"]),
                #"{"about":"Written by Matriarch: the passwords that the database has","#
                    + #""passwords":{"postgres":"a","standby":"b"}}"#))
        #expect(
            isAsBefore(
                PreparedDatabase.note, PreparedDatabase(is_lost: true), #"{"is_lost":true}"#))
        let mark = LoadMark.format.replacing("%s", with: "17")
        let place = LoadMark.note.of("haproxy")
        #expect(place.path == "state/reload-haproxy.json")
        #expect(
            place.content(on: ObservedNode(files: [place.path: ObservedFile(mark, mode: 0o644)]))
                == LoadMark(at: 17))
    }

    @Test("whose one is must be seen by its path")
    func paths() {
        #expect(LocalSettings.note.service(of: "env/pg-1.given.json") == "pg-1")
        #expect(LocalSettings.note.service(of: "env/pg-1.tried.json") == nil)
        #expect(GivenPasswords.note.service(of: "env/passwords.json") == nil)
    }

    @Test("a saved observation must tell of the database what its servers did")
    func digests() throws {
        var world = World.three {
            $0.services = [
                Service(name: "rest", kind: .rest, nodes: ["node-1"], image: ImageReference("r:1"))
            ]
        }
        try world.observeConverged()
        let path = PreparedDatabase.note.path
        guard case .plain(let text)? = world.observed.nodes["node-1"]?.value?.files[path]?.content
        else {
            Issue.record("no note")
            return
        }
        for revision in 1...3 {
            let note = text.reveal().replacing("\"revision\":2", with: "\"revision\":\(revision)")
                .replacing("\"realtime\":true,", with: revision == 1 ? "" : "\"realtime\":true,")
            world.change("node-1") { $0.files[path] = ObservedFile(note, mode: 0o644) }
            var saved = world
            saved.observed =
                SavedObservation(cluster: "crm", key: "00", observed: world.observed).observed
            let steps = try world.plan().steps
            #expect(try saved.plan().steps == steps && steps.isEmpty == (revision == 2))
        }
    }
}

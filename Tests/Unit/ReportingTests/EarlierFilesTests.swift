@testable import Core
import FoundationEssentials
import LibCrypto
import Testing

/// What releases wrote, in Tests/Compatibility: every later program reads it.
@Suite("Files of earlier releases")
struct EarlierFilesTests {
    static let place = JSONSchema.project.appending(path: "Tests/Compatibility")
    /// Some are named, so that their tests fail if their directories are not found.
    static let releases: [String] = {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []
        let found = names.filter {
            FileManager.default.fileExists(atPath: "\(place.path)/\($0)/cluster.yaml")
        }
        return Set(found + ["c4a6119", "715f83b", "cd3f5436"]).sorted()
    }()
    /// The releases of which an observation, a plan and a project directory are kept.
    static let observedReleases = releases.filter {
        FileManager.default.fileExists(atPath: "\(place.path)/\($0)/observation.json")
    }
    /// The releases that were recorded with a built image, a key rotation and the record of `destroy`.
    static let recentReleases = releases.filter {
        !["c4a6119", "715f83b", "150c40b8"].contains($0)
    }

    private func text(_ release: String, _ path: String) throws -> String {
        let file = Self.place.appending(path: "\(release)/\(path)")
        return String(decoding: try Data(contentsOf: file), as: UTF8.self)
    }

    private func value(_ release: String, _ path: String) throws -> JSONValue {
        try JSONText.value(of: text(release, path).utf8)
    }

    /// Places of what `old` has and `new` lacks, or has otherwise.
    private func lost(_ old: JSONValue, _ new: JSONValue?, at place: String = "$") -> [String] {
        if case .object(let fields) = old, let others = new?.object {
            return fields.flatMap { lost($1, others[$0], at: "\(place).\($0)") }.sorted()
        }
        if case .array(let values) = old, case .array(let others) = new,
            values.count == others.count
        {
            // These are sets, which are saved in no particular order.
            let sets = ["readAtStart", "available", "extensions", "given", "groups"]
            if sets.contains(where: { place.hasSuffix(".\($0)") }) {
                return Set(values.map(\.string)) == Set(others.map(\.string)) ? [] : [place]
            }
            return zip(values, others).flatMap { lost($0, $1, at: "\(place)[]") }
        }
        return old == new ? [] : [place]
    }

    /// The one that was saved, with the files of a server as they lie there, so that a failure shows lines.
    private func observed(_ release: String, _ saved: SavedObservation) throws -> Observed {
        var observed = saved.observed
        guard let name = observed.nodes.keys.min(), case .known(var node) = observed.nodes[name]
        else { return observed }
        // The observation's digests stand for the files that are not kept, such as private keys and programs.
        for (path, file) in node.files where !path.hasSuffix(".pem") {
            let texts = ["project/root-only", "project"].map { try? text(release, "\($0)/\(path)") }
            guard let content = texts.compactMap(\.self).first else { continue }
            node.files[path] = ObservedFile(content, mode: file.mode)
        }
        observed.nodes[name] = .known(node)
        return observed
    }

    private func manifest(_ release: String, _ file: String) throws -> Desired {
        let manifest = ManifestDecoder.decode(Array(try text(release, file).utf8), file: file)
        // The first release's example had no mail server, and nobody was told.
        // No release counted the connections of Supabase's services, or warned of their open defaults. Their
        // poolers were in transaction mode.
        let later = [
            "PgBouncer and Supabase's services can open", "supabase.studio gives superuser access",
            "supabase.auth lets anybody sign up", "pooler.whenBusy has no effect",
        ]
        let warnings = manifest.problems.map(\.description).filter { warning in
            !later.contains { warning.contains("warning: \($0)") }
        }
        #expect(warnings.count == (release == "c4a6119" ? 1 : 0), "\(warnings)")
        #expect(warnings.allSatisfy { $0.contains("warning: supabase.auth has no mail server") })
        return try #require(manifest.clusters.first)
    }

    private func secrets(_ release: String, of desired: Desired) throws -> Secrets {
        let lines = try text(release, "secrets.env").split(separator: "\n")
        return Secrets(
            try desired.secrets.mapValues { source in
                guard case .environment(let name) = source else { return Secret("") }
                let line = try #require(lines.first { $0.hasPrefix("\(name)=") })
                return Secret(String(line.dropFirst(name.count + 1)))
            })
    }

    @Test(
        "data that destroy kept without a record is found by its volumes, whatever the order of the nodes"
    )
    func keptData() throws {
        var desired = try manifest("150c40b8", "destroyed/cluster.yaml")
        desired.nodes.reverse()
        let observed = try SavedObservation(json: text("150c40b8", "destroyed/observation.json"))
            .observed
        let look = try Look(desired, nil, observed, options: PlanOptions())
        #expect(look.plan.blockers == [] && look.plan.hazards == [.dataLoss])
        #expect(
            look.topology.members.map { "\($0.name)@\($0.node)" }
                == (1...3).map { "postgres-\($0)@node-\($0)" })
        #expect(
            look.plan.steps.first { $0.id == "write:node-1" }?.after == ["record-kept-data:node-1"])
    }

    /// The steps that this version plans for a cluster that a release left. CHANGELOG.md explains each.
    private static let upgradeSteps: [String: [StepID]] = [
        // The backup scripts are replaced, Patroni gets the failover defaults, HAProxy gets faster keepalives, and the
        // members get the fence. postgres-meta is isolated, and the pooler changes to session mode. Its password lookup
        // is prepared again.
        "cd3f5436": [
            "reconnect:gateway@node-1", "reconnect:haproxy@node-1", "reconnect:studio@node-1",
            "reconnect:meta@node-1", "write:node-1", "write:node-2", "write:node-3",
            "check-parameters", "configure", "database:crm", "reload:haproxy@node-1",
            "reload:haproxy@node-2", "reload:haproxy@node-3", "reload:pooler@node-1",
            "reload:pooler@node-2", "recreate:postgres-2",
            "recreate:postgres-3", "checkpoint:postgres-1", "switchover:postgres-2",
            "recreate:postgres-1",
        ]
    ]

    /// What is planned here is planned for everybody who upgrades. If it has to be, name the step above, and
    /// say why in CHANGELOG.md.
    @Test(
        "the plan for what a release left has only the listed steps, each with a known impact",
        arguments: observedReleases)
    func upgrade(release: String) throws {
        let desired = try manifest(release, "cluster.yaml")
        let secrets = try secrets(release, of: desired)
        let saved = try SavedObservation(json: text(release, "observation.json"))
        let look = try Look(
            desired, secrets, observed(release, saved), options: PlanOptions())
        let causes = look.plan.steps.flatMap { step in step.causes.map { "\(step.id): \($0)" } }
        #expect(
            look.plan.steps.map(\.id) == Self.upgradeSteps[release] ?? [],
            "\(causes) \(FileChange.all(in: look, secrets))")
        #expect(look.plan.blockers == [])
        // Only the first server's files are kept, and an old observation does not have the others' settings.
        let first = look.plan.steps.filter {
            $0.action.nodeOfDefinition == saved.observed.nodes.keys.min()
        }
        #expect(first.flatMap(\.impacts).filter { $0.kind == .unknown } == [])
    }

    @Test(
        "what a release saved must be read whole, and fit the schemas", arguments: observedReleases)
    func read(release: String) throws {
        let observation = try value(release, "observation.json")
        let again = try SavedObservation(json: text(release, "observation.json")).json()
        #expect(lost(observation, try JSONText.value(of: again.utf8)) == [])
        #expect(try JSONSchema.published("observation").faults(of: observation) == [])

        let plan = try value(release, "plan.json")
        let told = try #require(try PlanReport.all(json: text(release, "plan.json")).first)
        #expect(told.steps.count == plan["steps"]?.array?.count)
        // `apply --plan` compares it.
        let reviewed = try ReviewedPlan.all(json: text(release, "plan.json")).first
        #expect(reviewed?.steps.count == told.steps.count)
        #expect(PlanText.render(told, style: .plain).contains("switch over"))
        #expect(try JSONSchema.published("plan").faults(of: plan) == [])

        for line in try text(release, "events.jsonl").split(separator: "\n") {
            let event = try JSONText.value(of: line.utf8)
            #expect(try JSONSchema.published("events").faults(of: event) == [])
        }
    }

    @Test("a release's manifest loads, and its history is read whole", arguments: releases)
    func history(release: String) throws {
        _ = try manifest(release, "cluster.yaml")
        let history = try text(release, "project/state/history.jsonl")
        let applies = ApplyHistory(["db-1": Array(history.utf8)])
        #expect(applies.unreadable == [:] && applies.entries.count == 1)
        let last = try JSONText.value(of: try #require(history.split(separator: "\n").last).utf8)
        #expect(lost(last, applies.entries.first?.record.json) == [])
    }

    @Test(
        "a release's example, policy and controller state still load, and its secret derives the same CA",
        arguments: releases.filter { $0 != "c4a6119" })
    func laterFiles(release: String) throws {
        _ = try manifest(release, "example.yaml")
        _ = try Policy(Array(try text(release, "policy.yaml").utf8), file: "policy.yaml")

        let state = try text(release, "controller.json")
        let notes = try JSONDecoder().decode(Watcher.Notes.self, from: Data(state.utf8))
        let again = try JSONText.value(of: Array(try JSONEncoder().encode(notes)))
        #expect(lost(try value(release, "controller.json"), again) == [])

        let desired = try manifest(release, "cluster.yaml")
        let authority = try Authority(of: desired, try secrets(release, of: desired))
        let certificate = try #require(
            X509Certificate.all(in: try text(release, "authority.crt")).first)
        #expect(authority?.identifier == certificate.keyIdentifier)
    }

    @Test(
        "a release's secrets file and its records of an upgrade and a migration are read whole",
        arguments: releases.filter { !["c4a6119", "715f83b"].contains($0) })
    func records(release: String) throws {
        func expectWhole<Record>(_ note: ServerNote<Record>) throws {
            let path = note.path.replacing("state/", with: "records/")
            let record = try JSONDecoder().decode(Record.self, from: Data(text(release, path).utf8))
            let again = try JSONText.value(of: note.file(record).content.reveal().utf8)
            #expect(lost(try value(release, path), again) == [])
        }
        try expectWhole(MigrationRecord.note)
        try expectWhole(Rehearsal.note)
        try expectWhole(UpgradeRecord.note)

        let generated = try text(release, "generated.env")
        let values = try SecretsFile(Array(generated.utf8)).values
        let lines = values.map { SecretsFile.line(assigning: $1, to: $0).reveal() }
        #expect(values.count >= 5 && lines.allSatisfy { generated.contains($0) })
    }

    @Test(
        "the record that a release's destroy left brings each member back on its server",
        arguments: recentReleases)
    func keptRecord(release: String) throws {
        let record = try JSONDecoder().decode(
            KeptData.self, from: Data(text(release, "records/kept.json").utf8))
        let again = try JSONText.value(of: KeptData.note.file(record).content.reveal().utf8)
        #expect(lost(try value(release, "records/kept.json"), again) == [])
        #expect(record.cluster == "lab" && record.usesTLS == true && record.version == 17)
        #expect(record.members.map(\.name) == ["etcd-1", "postgres-1"])

        var desired = try manifest(release, "destroyed/cluster.yaml")
        desired.nodes.reverse()
        var observed = try SavedObservation(json: text(release, "destroyed/observation.json"))
            .observed
        // A saved observation has only the record's digest.
        let name = try #require(observed.nodes.keys.min())
        var node = try #require(observed.nodes[name]?.value)
        node.files["state/kept.json"] = ObservedFile(
            try text(release, "records/kept.json"), mode: 0o644)
        observed.nodes[name] = .known(node)
        #expect(node.keptData == record)
        let look = try Look(desired, nil, observed, options: PlanOptions())
        // The record names the newest member, so no data is at risk.
        #expect(look.plan.blockers == [] && !look.plan.hazards.contains(.dataLoss))
        #expect(
            look.topology.members.map { "\($0.name)@\($0.node)" }.sorted()
                == (1...3).map { "postgres-\($0)@node-\($0)" })
    }

    @Test(
        "the previous backup key that a release left on a server is kept",
        arguments: recentReleases)
    func previousBackupKey(release: String) throws {
        let desired = try manifest(release, "cluster.yaml")
        let keyName = try #require(desired.components[Backups.self]?.encryption)
        var secrets = try secrets(release, of: desired)
        let old = try #require(secrets[keyName])
        let new = Secret(old.reveal() + "-rotated")
        secrets.values[keyName] = new

        var observed = try SavedObservation(json: text(release, "observation.json")).observed
        let name = try #require(observed.nodes.keys.min())
        var node = try #require(observed.nodes[name]?.value)
        let settings = try text(release, "rotated/store.env")
        node.files[Backups.settingsPath] = ObservedFile(settings, mode: 0o600)
        node.files["state/backup-key.json"] = ObservedFile(
            try text(release, "records/backup-key.json"), mode: 0o644)
        observed.nodes = [name: .known(node)]

        #expect(BackupKeyring.keys(on: node) == [old, new])
        #expect(BackupKeyring.note.content(on: node) == 1)
        let keyring = BackupKeyring(desired, secrets, observed)
        #expect(keyring.previous == [old])
        #expect(BackupKeyring.declaredPart(of: settings) + keyring.settings == settings)
    }

    @Test("an image that a release built is recognized", arguments: recentReleases)
    func builtImage(release: String) throws {
        let inspected = try #require(try value(release, "built/image.json").array?.first)
        let image = ImageReference(try #require(inspected["RepoTags"]?.array?.first?.string))
        let id = try #require(image.builtID)
        #expect(inspected["Id"]?.string == "sha256:\(id)")
        #expect(try text(release, "built/output.txt").contains("image: \(image.text)"))

        // A rebuild keeps the name's prefix, and takes its defaults from the labels.
        let labels = inspected["Config"]?["Labels"]
        let base = ImageReference(try #require(labels?["matriarch.base"]?.string))
        #expect(base.builtPrefix + id == image.text && image.builtPrefix == base.builtPrefix)
        #expect(labels?["matriarch.extensions"]?.string == "hypopg")
        let script = String(decoding: PackageResources.build_image_sh, as: UTF8.self)
        for words in [#"\"matriarch.$1\""#, "$(label base ", "$(label extensions "] {
            #expect(script.contains(words))
        }
    }
}

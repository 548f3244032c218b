@testable import Core
import TestCluster
import Testing

@Suite("What members get for backups")
struct BackupFilesTests {
    private func blueprint(
        _ secrets: Secrets? = Fixture.secrets.withBackups,
        _ adjust: (inout Desired) -> Void = { _ in }
    ) throws -> Blueprint {
        var topology = Fixture.threeNodes
        adjust(&topology.desired)
        if topology.desired.components[Backups.self] == nil { topology.desired.keepBackups() }
        return try Blueprint(topology: topology, secrets: secrets)
    }

    private func environment(_ blueprint: Blueprint) throws -> [String: String] {
        try #require(blueprint.spec(ContainerAddress("postgres-1", on: "node-1"))).environment
            .compactMapValues { if case .known(let text) = $0 { text.reveal() } else { nil } }
    }

    private func settings(_ blueprint: Blueprint) throws -> JSONValue {
        let text = try #require(try environment(blueprint)["SPILO_CONFIGURATION"])
        return try #require(try JSONText.value(of: Array(text.utf8))["postgresql"])
    }

    @Test("every member sees the program and nobody else does")
    func mount() throws {
        let blueprint = try blueprint()
        for spec in blueprint.containers.values {
            let mounts = spec.mounts.filter { $0.target == "/etc/backups" }
            if case .postgres = spec.role {
                #expect(
                    mounts == [
                        VolumeMount(
                            source: .path("backups"), target: "/etc/backups", isReadOnly: true)
                    ])
            } else {
                #expect(mounts.isEmpty && spec.environment["CRONTAB"] == nil)
            }
        }
        for node: NodeName in ["node-1", "node-2", "node-3"] {
            #expect(blueprint.file("backups/archive", on: node)?.mode == 0o755)
            #expect(blueprint.file("backups/restore", on: node) != nil)
        }
    }

    @Test(
        "the schedule stands beside whatever cron was told before",
        arguments: [
            (nil, []), (#"["0 5 * * * echo 'a'"]"#, ["0 5 * * * echo 'a'"]),
            ("['0 5 * * * echo a', 1 1 * * * b]", ["0 5 * * * echo a", "1 1 * * * b"]),
            ("- 0 5 * * * echo a\n- '1 1 * * * b'\n", ["0 5 * * * echo a", "1 1 * * * b"]),
            ("  - 0 5 * * * echo a", ["0 5 * * * echo a"]), ("", []),
        ] as [(String?, [String])])
    func schedule(declared: String?, lines: [String]) throws {
        let blueprint = try blueprint {
            $0.postgres.environment["CRONTAB"] = declared.map { Template([.literal($0)]) }
        }
        let crontab = try #require(try environment(blueprint)["CRONTAB"])
        #expect(
            try JSONText.value(of: Array(crontab.utf8))
                == .strings(["0 1 * * * /etc/backups/archive backup cron"] + lines))
    }

    @Test("a secret in the manifest's own lines for cron stays one")
    func secretSchedule() throws {
        let blueprint = try blueprint {
            $0.postgres.environment["CRONTAB"] = Template([
                .literal("- 0 5 * * * ping "), .secret("jwt"),
            ])
        }
        let spec = try #require(blueprint.spec(ContainerAddress("postgres-1", on: "node-1")))
        #expect(spec.environment["CRONTAB"]?.isSensitive == true)
        let compose = try #require(blueprint.file("compose.yaml", on: "node-1"))
        #expect(!compose.content.reveal().contains("j w#t"))
    }

    @Test("Postgres archives and restores with the program, and as often as may be lost")
    func commands() throws {
        let blueprint = try blueprint { $0.keepBackups { $0.maxLoss = .seconds(300) } }
        let settings = try settings(blueprint)
        #expect(
            settings["parameters"]?["archive_command"]
                == .string(#"/etc/backups/archive push "%p""#))
        #expect(
            settings["recovery_conf"]?["restore_command"]
                == .string(#"/etc/backups/archive fetch "%f" "%p""#))
        let dynamic = blueprint.topology.desired.postgres.configuration["postgresql"]
        #expect(
            dynamic?["parameters"]?.canonicalText
                == #"{"archive_mode":"on","archive_timeout":"150s"}"#)
    }

    @Test("the manifest's own settings win")
    func ownSettings() throws {
        let blueprint = try blueprint {
            $0.postgres.spiloConfiguration = .object([
                "postgresql": .object(["parameters": .object(["archive_command": .string("mine")])])
            ])
            $0.postgres.configuration = .object([
                "postgresql": .object(["parameters": .object(["archive_timeout": .string("5s")])])
            ])
            $0.keepBackups()
        }
        #expect(try settings(blueprint)["parameters"]?["archive_command"] == .string("mine"))
        let dynamic = blueprint.topology.desired.postgres.configuration["postgresql"]
        #expect(dynamic?["parameters"]?["archive_timeout"] == .string("5s"))
    }

    /// Else Spilo would go on with backups of its own, and make replicas from them.
    @Test("Spilo's own archive is off beside it")
    func ownArchive() throws {
        let own = [
            "WAL_S3_BUCKET", "WALE_S3_PREFIX", "WALG_S3_PREFIX", "USE_WALG_BACKUP",
            "BACKUP_SCHEDULE", "BACKUP_NUM_TO_RETAIN",
        ]
        let blueprint = try blueprint {
            for name in own + ["AWS_REGION"] { $0.postgres.environment[name] = "x" }
        }
        let environment = try environment(blueprint)
        #expect(own.allSatisfy { environment[$0] == nil } && environment["AWS_REGION"] == "x")
    }

    @Test("where the store is stands in a file for Spilo's user alone, which any shell can read")
    func store() throws {
        var secrets = Fixture.secrets.withBackups
        secrets.values["secret-key"] = Secret("it's $HOME \"x\" \\ `id`")
        secrets.values["backup-key"] = Secret("k")
        let blueprint = try blueprint(secrets) {
            $0.keepBackups {
                $0.encryption = "backup-key"
                $0.store.path = "databases/eu"
                $0.keep = .days(31)
            }
        }
        let file = try #require(blueprint.file("backups/store.env", on: "node-3"))
        #expect(file.mode == 0o400 && file.owner == "101:103" && file.content.isSensitive)
        #expect(
            file.content.reveal() == #"""
                # Written by Matriarch.
                AWS_ACCESS_KEY_ID='s3cret-access'
                AWS_SECRET_ACCESS_KEY='it'\''s $HOME "x" \ `id`'
                ENCRYPTION_KEY='k'
                WALG_S3_PREFIX='s3://copies/databases/eu/gardenos-dev-cluster'
                AWS_ENDPOINT='https://store.example:9000'
                AWS_S3_FORCE_PATH_STYLE='true'
                AWS_REGION='us-east-1'
                KEEP_DAYS='31'

                """#)
    }

    /// `backup list` worked then, and the log and the nightly backup did not.
    @Test("a proxy of the members is one for the way to the store")
    func proxy() throws {
        var secrets = Fixture.secrets.withBackups
        secrets.values["proxy"] = Secret("a/b")
        let blueprint = try blueprint(secrets) {
            $0.postgres.environment["https_proxy"] = Template([
                .literal("http://me:"), .encodedSecret("proxy"), .literal("@10.0.0.9:3128"),
            ])
            $0.postgres.environment["NO_PROXY"] = "10.0.0.0/8"
        }
        let text = try #require(blueprint.file("backups/store.env", on: "node-1")).content.reveal()
        #expect(
            text.hasSuffix(
                """
                KEEP_DAYS='14'
                https_proxy='http://me:a%2Fb@10.0.0.9:3128'
                NO_PROXY='10.0.0.0/8'

                """), "\(text)")
    }

    @Test("more stores stand in the same file, which then says whose turn it is")
    func moreStores() throws {
        let blueprint = try blueprint(Fixture.secrets.withBackups) {
            $0.keepBackups {
                $0.moreStores = [
                    Backups.Store(
                        bucket: "second", accessKey: "access-key", secretKey: "secret-key")
                ]
            }
        }
        let text = try #require(blueprint.file("backups/store.env", on: "node-1")).content.reveal()
        #expect(
            text.hasSuffix(
                #"""
                STORES='2'
                if [ "${STORE:-1}" = 2 ]; then
                unset AWS_ENDPOINT AWS_S3_FORCE_PATH_STYLE
                AWS_ACCESS_KEY_ID='s3cret-access'
                AWS_SECRET_ACCESS_KEY='s3cret-key'
                WALG_S3_PREFIX='s3://second/gardenos-dev-cluster'
                AWS_REGION='us-east-1'
                fi

                """#), "\(text)")
    }

    @Test("a plan without secrets has no such file, and knows that there is one")
    func withheld() throws {
        let blueprint = try blueprint(nil)
        #expect(blueprint.file("backups/store.env", on: "node-1") == nil)
        #expect(blueprint.withheldFiles["node-1"]?["backups/store.env"] == 0o400)
    }
}

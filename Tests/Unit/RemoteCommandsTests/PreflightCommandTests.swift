import TestProcesses
import Testing

@testable import Core

@Suite("Checks before members change", .ownThreads)
struct PreflightCommandTests {
    /// An image whose user was 100 passed the plan, and could not read its TLS key.
    @Test("an image whose user postgres is not 101 must be refused", arguments: Shell.all)
    func imageUser(shell: Shell) throws {
        let scratch = try Scratch()
        // `run --rm --network none --entrypoint sh image -c script`
        try scratch.program("docker", #"[ "${7#*:}" != none ] && echo "${7#*:}""#)
        func check(_ tag: String) throws -> Shell.Answer {
            let task = CheckImageUser(image: ImageReference("spilo:\(tag)"), node: "node-1")
            return try shell.run(
                Script(preluded: task.script, limit: .seconds(60)), path: scratch.path)
        }
        #expect(try check("101") == Shell.Answer(status: 0, output: "", errors: ""))
        #expect(
            try check("100")
                == Shell.Answer(
                    status: 74, output: "",
                    errors:
                        "the user postgres of spilo:100 has ID 100; expected 101, the only ID that can"
                        + " read the TLS keys and the backup settings. No member was changed. Use an"
                        + " image with that ID: see docs/changes.md#the-images-user\n"))
        #expect(
            try check("none").errors
                == "cannot find the user postgres in spilo:none. No member was given this image. Use an"
                + " image that is derived from Spilo\n")
    }

    /// Such an image passed the rolling update, and archiving failed after the switchover.
    @Test("with backups, an image without WAL-G must be refused", arguments: Shell.all)
    func backupTool(shell: Shell) throws {
        let scratch = try Scratch()
        try scratch.program(
            "docker", #"case $7:$9 in spilo:slim:*wal-g) exit 1 ;; *) echo 101 ;; esac"#)
        func check(_ tag: String) throws -> Shell.Answer {
            let task = CheckImageUser(image: ImageReference("spilo:\(tag)"), node: "node-1")
            return try shell.run(
                Script(preluded: task.script + task.backupToolCheck, limit: .seconds(60)),
                path: scratch.path)
        }
        #expect(try check("full") == Shell.Answer(status: 0, output: "", errors: ""))
        #expect(
            try check("slim")
                == Shell.Answer(
                    status: 74, output: "",
                    errors:
                        "cannot find wal-g in spilo:slim, so it could not archive WAL. No member was"
                        + " given this image. Use an image that includes WAL-G\n"))
    }

    @Test(
        "a store is tried with the new lock and CA, and a refusal names its cause",
        arguments: Shell.all)
    func store(shell: Shell) throws {
        let scratch = try Scratch()
        try scratch.program(
            "wal-g",
            """
            echo "$1 $2 $S3_RETENTION_PERIOD $(cat "$WALG_S3_CA_CERT_FILE")" >> '\(scratch.path)/asked'
            [ "$AWS_SECRET_ACCESS_KEY" = "it's right" ] && exit
            echo "ERROR: 2030/01/01 00:00:00 failed to upload 'x' to bucket 'y': AccessDenied: Access Denied" >&2
            exit 1
            """)
        func check(key: String) throws -> Shell.Answer {
            let settings = [
                ("AWS_SECRET_ACCESS_KEY", key), ("WALG_S3_PREFIX", "s3://copies/shop"),
                ("S3_RETENTION_PERIOD", "86400"),
                ("WALG_S3_CA_CERT_FILE", "/etc/backups/authorities.pem"),
            ]
            let files = [
                Backups.programPath: String(decoding: PackageResources.archive_sh, as: UTF8.self),
                Backups.settingsPath: settings.map { Backups.setting($0, $1) }.joined(),
                Backups.authoritiesPath: "the new CA",
            ].map { FileSpec(path: $0, content: ResolvedText($1)) }
            let script = CheckStore.script(with: files, by: "sh")
            #expect(!script.text.contains(key))
            return try shell.run(script, path: scratch.path)
        }
        #expect(try check(key: "it's right") == Shell.Answer(status: 0, output: "", errors: ""))
        let asked = Script("cat '\(scratch.path)/asked'", limit: .seconds(60))
        #expect(
            try shell.run(asked, path: scratch.path).output
                == "st put 86400 the new CA\nst ls 86400 the new CA\n")
        #expect(
            try check(key: "too weak")
                == Shell.Answer(
                    status: 74, output: "",
                    errors:
                        "the object storage did not accept a test object; the check reports: The"
                        + " store refuses the key: with s3.lock, uploads need s3:PutObject and s3:PutObjectRetention. No settings were"
                        + " changed on the members. Check that the object storage is"
                        + " reachable and that the backup settings and S3 credentials are"
                        + " correct. Then apply again\n"
                ))
    }
}

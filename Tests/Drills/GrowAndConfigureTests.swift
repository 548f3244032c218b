import TestProcesses
import Testing

extension LabTests {
    /// A member that joins while a setting changes that servers read at their start.
    @Suite(.serialized) struct GrowAndConfigureTests {
        @Test(
            "a member added with another max_connections must need no second apply",
            arguments: [120, 80])
        func grow(connections: Int) throws {
            try Lab.lab("up", "three")
            // Without a limit, the member that has to share its server would be recreated too.
            let manifest = try Manifest.three()
                .replacing("replicas: 2", "replicas: 2\n  resources: { memory: 2GiB }")
            if try Matriarch.plan(manifest).status != 0 { try Matriarch.apply(manifest) }
            try Matriarch.apply(
                try manifest.replacing("replicas: 2", "replicas: 3")
                    .replacing("max_connections: 100", "max_connections: \(connections)"))
            let places = ["node-1", "node-2", "node-3"].compactMap { Lab.addresses[$0] }
                .flatMap { host in [5433, 5434].map { (host: host, port: $0) } }
            try Lab.until("four members have \(connections)") {
                places.compactMap {
                    try? Lab.sql("show max_connections", host: $0.host, port: $0.port)
                } == Array(repeating: "\(connections)", count: 4)
            }
            try Matriarch.apply(manifest)
        }

        @Test("new passwords must reach all members, and nobody may lose a row")
        func passwords() throws {
            let manifest = try Manifest.deployed()
            let path = try manifest.write()
            var secrets = try Lab.secrets()
            secrets["PGPASSWORD_SUPERUSER"] = #"new$up\er 1"#
            secrets["PGPASSWORD_STANDBY"] = "new-standby-1"
            let refused = try Matriarch.run("apply", path, "--yes", environment: secrets)
            #expect(refused.status == 3, "\(refused.text)")
            for secrets in [secrets, try Lab.secrets()] {
                let outcome = try Matriarch.run(
                    "apply", path, "--yes", "--accept", "passwords", environment: secrets)
                #expect(outcome.status == 0, "\(outcome.text)")
                let plan = try Matriarch.run(
                    "plan", path, "--detailed-exitcode", environment: secrets)
                #expect(plan.status == 0, "\(plan.text)")
                let answer = try run(
                    "psql",
                    [
                        "-XAtq", "-h", "172.30.0.11", "-p", "5000", "-U", "postgres", "-c",
                        "select 7",
                    ],
                    environment: ["PGPASSWORD": secrets["PGPASSWORD_SUPERUSER"] ?? ""])
                #expect(answer.output == "7\n", "\(answer.text)")
            }
        }

        /// A rolling update used to delete such a tablespace on every member, and to exit with 0.
        @Test("a tablespace outside the mounts must block an update until it has been moved")
        func tablespace() throws {
            let manifest = try Manifest.deployed()
            let directory = "/home/postgres/cold"
            let hosts = ["node-1", "node-2", "node-3"].compactMap { Lab.addresses[$0] }
            func sql(_ statements: String...) throws {
                for text in statements { _ = try Lab.sql(text, host: hosts[0]) }
            }
            func expectRows() throws {
                try Lab.until("every member has the rows") {
                    try hosts.allSatisfy {
                        try Lab.sql("select count(*) from invoices", host: $0, port: 5433) == "1000"
                    }
                }
            }
            func createTablespace() throws {
                for node in ["node-1", "node-2", "node-3"] {
                    _ = try Lab.ssh(
                        node,
                        "docker exec $(docker ps -qf name=postgres-) install -d -o postgres \(directory)"
                    )
                }
                try sql(
                    "create tablespace cold location '\(directory)'",
                    "create table invoices tablespace cold as select generate_series(1, 1000) id")
                try expectRows()
            }
            func expectRefusal(of edited: Manifest, _ reason: String) throws {
                let before = try Lab.allStarts()
                let outcome = try Matriarch.run(
                    "apply", try edited.write(), "--yes", "--accept", "data-loss,detach-data")
                #expect(outcome.status == 3, "\(outcome.text)")
                let text = outcome.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
                #expect(text.contains("the tablespace cold in \(directory) \(reason)"), "\(text)")
                #expect(try Lab.allStarts() == before)
            }
            func followRemedy() throws {
                try sql(
                    "alter table all in tablespace cold set tablespace pg_default",
                    "drop tablespace cold")
                try Lab.until("every member has dropped the tablespace") {
                    try hosts.allSatisfy {
                        try Lab.sql("select count(*) from pg_tablespace", host: $0, port: 5433)
                            == "2"
                    }
                }
            }
            let edited = try manifest.replacing(
                "  replicas: 2\n", "  replicas: 2\n  volumes: [\"cold:\(directory)\"]\n")

            try createTablespace()
            try expectRefusal(of: edited, "is not in a volume")
            try followRemedy()
            try Matriarch.apply(edited)
            try expectRows()

            try sql("drop table invoices")
            try createTablespace()
            try expectRefusal(of: manifest, "is in the mount cold:\(directory)")
            try followRemedy()
            try Matriarch.apply(manifest, "--accept", "detach-data")
            try expectRows()
            try sql("drop table invoices")
        }

        @Test("clients must see the certificate that the manifest brings")
        func certificate() throws {
            let manifest = try Manifest.deployed()
            let servers = Lab.addresses.filter { $0.key.hasPrefix("node-") }
            let member = #"id=$(docker ps -qf name=postgres- | head -n 1)"#
            for (node, address) in servers {
                _ = try Lab.ssh(
                    node,
                    """
                    \(member)
                    docker exec "$id" sh -ec 'mkdir -p /certificates && cd /certificates
                    openssl req -x509 -nodes -newkey rsa:2048 -days 90 -subj /CN=lab \
                        -addext subjectAltName=IP:\(address) -keyout server.key -out server.crt
                    chown -R postgres: .'
                    docker exec "$id" tar -cf - /certificates 2> /dev/null |
                        tar -C /opt --numeric-owner -xpf -
                    """)
            }
            try Matriarch.apply(
                try manifest.replacing(
                    "  replicas: 2\n",
                    """
                      replicas: 2
                      volumes: ["/opt/certificates:/certificates:ro"]
                      environment:
                        SSL_CERTIFICATE_FILE: /certificates/server.crt
                        SSL_PRIVATE_KEY_FILE: /certificates/server.key

                    """))
            for (node, address) in servers {
                let answer = try Lab.ssh(
                    node,
                    """
                    \(member)
                    docker exec "$id" openssl s_client -starttls postgres -verify_return_error \
                        -connect \(address):5433 -verify_ip \(address) -CAfile /certificates/server.crt 2>&1
                    """)
                #expect(answer.contains("Verify return code: 0"), "\(answer)")
            }
            #expect(
                try Matriarch.run("verify", manifest.write()).output
                    .contains(/ok +certificates are valid for at least 30 days/))
            try Matriarch.apply(manifest)
        }
    }
}

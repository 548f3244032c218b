@testable import Core
import Testing

struct ValueTests {
    @Test("Quantities are binary, as docker and PostgreSQL read them, and never overflow")
    func quantities() {
        let read = ["1B", "1KB", "1KiB", "512MB", "2GiB", "3TB"].map {
            ByteCount(quantity: $0)?.bytes
        }
        #expect(read == [1, 1024, 1024, 536_870_912, 2_147_483_648, 3_298_534_883_328])
        for text in [
            "", "1", "MiB", "1.5GiB", "-1MB", "1 MB", "1mb", "0MB", "9999999999TB",
            "99999999999999999999B", "1MiBs",
        ] {
            #expect(ByteCount(quantity: text) == nil, "\(text)")
        }
    }

    @Test("Durations have units from the largest to the smallest, each once")
    func durations() {
        let read = ["500ms", "30s", "10m", "1h30m", "1m5ms", "90s", "5d"].map {
            Duration(written: $0)
        }
        #expect(
            read == [
                .milliseconds(500), .seconds(30), .seconds(600), .seconds(5400),
                .milliseconds(60_005), .seconds(90), .seconds(432_000),
            ])
        for text in [
            "", "5", "0s", "1s1m", "1m1m", "-1s", "1.5s", "ms", "9999999999s", "1s ", "5y",
        ] {
            #expect(Duration(written: text) == nil, "\(text)")
        }
    }

    @Test("Numbers and booleans of an environment keep the text that was written")
    func environmentText() throws {
        let values = ["1.10", "0755", "1e3", "true", "0x10", "'1'", "yes", "~x", "12:30"]
        let texts = ["1.10", "0755", "1e3", "true", "0x10", "1", "yes", "~x", "12:30"]
        let lines = values.enumerated().map { "    LC_V\($0): \($1)\n" }.joined()
        let manifest = try Files.text("manifests/lab-three.yaml")
            .replacing("  replicas: 2\n", with: "  replicas: 2\n  environment:\n\(lines)")
        let decoded = ManifestDecoder.decode(Array(manifest.utf8), file: "m")
        #expect(decoded.problems.map(\.description) == [])
        let environment = try #require(decoded.clusters.first).postgres.environment
        for (index, text) in texts.enumerated() {
            #expect(environment["LC_V\(index)"] == Template(text))
        }
    }

    @Test("Plain YAML of others becomes plain values, aliases and merges included")
    func plainYAML() throws {
        let text = """
            x: &x { image: a, on: yes, mode: 0644 }
            services:
              one: { <<: *x, image: b, ports: ["80:80", 443], size: 1.5, none: }
            big: 99999999999999999999
            """
        let value = try YAMLText.parse(Array(text.utf8)).get()
        #expect(
            value.canonicalText
                == #"{"big":1e+20,"services":{"one":{"image":"b","mode":644,"none":null,"#
                + #""on":"yes","ports":["80:80",443],"size":1.5}},"#
                + #""x":{"image":"a","mode":644,"on":"yes"}}"#)
        #expect(throws: (any Error).self) { try YAMLText.parse(Array("a: [".utf8)).get() }
    }

    @Test(
        "Patroni takes the times of each recovery, and a manifest's own win",
        arguments: Recovery.allCases)
    func recovery(_ recovery: Recovery) throws {
        let times = recovery.times
        #expect(times.loopWait + times.retryTimeout * 2 <= times.ttl)
        for (key, seconds) in recovery.settings {
            #expect(seconds >= (PatroniSettings.least[key] ?? .max), "\(key)")
        }
        let text = try Files.text("manifests/lab-three.yaml")
            .replacing("    ttl: 20\n", with: "    ttl: 70\n")
            .replacing("    loop_wait: 5\n", with: "    loop_wait: null\n")
            .replacing("    retry_timeout: 5\n", with: "")
            .replacing("\nrollout: {", with: "\nrollout: { recovery: \(recovery),")
        let configuration = try #require(
            ManifestDecoder.decode(Array(text.utf8), file: "m").clusters.first
        ).postgres.configuration
        #expect(configuration["ttl"] == .int(70))
        #expect(configuration["loop_wait"] == .null)
        #expect(configuration["retry_timeout"] == .int(times.retryTimeout.components.seconds))
    }

    @Test("A balanced recovery has the times that Patroni uses by itself")
    func balanced() {
        for (key, seconds) in Recovery.balanced.settings {
            #expect(PatroniSettings.standard[key] == .int(Int64(seconds)), "\(key)")
        }
    }

    @Test("Permanent slots are Patroni's, beside those that its configuration has")
    func slots() throws {
        let text = try Files.text("manifests/lab-three.yaml").replacing(
            "  configuration:\n",
            with: "  slots:\n    cdc: { type: logical, database: app, plugin: pgoutput }\n"
                + "    copy: { type: physical }\n  configuration:\n    slots: { old: null }\n")
        let configuration = try #require(
            ManifestDecoder.decode(Array(text.utf8), file: "m").clusters.first
        ).postgres.configuration
        #expect(
            configuration["slots"]?.canonicalText
                == #"{"cdc":{"database":"app","plugin":"pgoutput","type":"logical"},"#
                + #""copy":{"type":"physical"},"old":null}"#)
    }

    @Test("Spilo's public passwords and empty values are refused by name, never by value")
    func publicPasswords() throws {
        let bytes = try Files.read("manifests/gardenos-dev.yaml")
        let desired = try #require(ManifestDecoder.decode(bytes, file: "m").clusters.first)
        var values = desired.secrets.mapValues { _ in Secret("fine") }
        #expect(RuntimeChecks.problems(of: Secrets(values), for: desired) == [])
        values["superuser"] = Secret("zalando")
        values["replication"] = Secret("")
        values["authenticator"] = nil
        values["jwt"] = Secret("cola")
        values["anon-key"] = Secret("a\u{1b}b")
        values["service-role-key"] = Secret("-----BEGIN\r\n\tx\n")
        let problems = RuntimeChecks.problems(of: Secrets(values), for: desired)
        #expect(
            problems == [
                "the secret anon-key has the control character U+1B; expected plain text, which"
                    + " may span several lines",
                "the secret authenticator is not set; expected its source to provide a value",
                "the secret replication is empty; expected its source to provide a value",
                "the secret superuser is one of Spilo's publicly known default passwords; expected"
                    + " a password of your own for the superuser user",
            ])
    }

    @Test("a key of a length that a service of Supabase refuses is named, its length is not")
    func keyLengths() throws {
        let bytes = try Files.read("manifests/lab-three.yaml")
        let desired = try #require(ManifestDecoder.decode(bytes, file: "m").clusters.first)
        var values = desired.secrets.mapValues { _ in Secret(String(repeating: "k", count: 64)) }
        values["realtime-encryption"] = Secret("sixteen letters!")
        #expect(RuntimeChecks.warnings(about: Secrets(values), for: desired) == [])
        values["secret-key-base"] = Secret("short")
        values["realtime-encryption"] = Secret("seventeen letters")
        values["jwt"] = Secret("short")
        values["supabase_admin"] = Secret("of/openssl")
        #expect(
            RuntimeChecks.warnings(about: Secrets(values), for: desired) == [
                "studio may fail to connect to the database: the secret supabase_admin"
                    + " contains one of the characters / @ # ? %, which have a special"
                    + " meaning in a connection URI",
                "the secret jwt has the wrong length for rest: PGRST_JWT_SECRET must be at"
                    + " least 32 bytes",
                "the secret realtime-encryption has the wrong length for realtime: DB_ENC_KEY"
                    + " must be exactly 16 bytes",
                "the secret secret-key-base has the wrong length for realtime:"
                    + " SECRET_KEY_BASE must be at least 64 bytes",
            ])
    }

    @Test("a password that Spilo would write into its YAML as something else is refused")
    func passwordsForSpilo() throws {
        let bytes = try Files.read("manifests/gardenos-dev.yaml")
        let desired = try #require(ManifestDecoder.decode(bytes, file: "m").clusters.first)
        var values = desired.secrets.mapValues { _ in Secret("it's fine") }
        for name: SecretName in ["superuser", "replication"] {
            values[name] = Secret(#"$a"b\c`d #{{e}}"#)
        }
        #expect(RuntimeChecks.problems(of: Secrets(values), for: desired) == [])
        values["replication"] = Secret("a\nb")
        values["superuser"] = Secret("motörhead")
        #expect(
            RuntimeChecks.problems(of: Secrets(values), for: desired) == [
                "the secret replication has a line break or another control character; expected"
                    + " a password on one line",
                "the secret superuser contains a non-ASCII character, which prevents Patroni from"
                    + " starting a cluster; expected an ASCII password for the superuser user",
            ])
    }

    @Test("A health path is asked with what the service's image has")
    func healthPaths() {
        let tests = SupabaseKind.allCases.map {
            Probe(kind: $0, port: 1, hasToken: true).test("/x")?.joined(separator: " ") ?? "-"
        }
        #expect(
            tests == [
                "CMD node -e fetch('http://127.0.0.1:1/x').then((r) => { if (!r.ok) throw new"
                    + " Error(r.status) })",
                "CMD env http_proxy= no_proxy=127.0.0.1 wget -q -O /dev/null http://127.0.0.1:1/x",
                "-",
                // The key is no argument: it would be in the server's process list.
                "CMD-SHELL printf 'Authorization: Bearer %s' \"$ANON_KEY\" | http_proxy="
                    + " no_proxy=127.0.0.1 curl -sSf -o /dev/null -H @- 'http://127.0.0.1:1/x'",
                "CMD env http_proxy= no_proxy=127.0.0.1 wget -q -O /dev/null http://127.0.0.1:1/x",
                "CMD node -e fetch('http://127.0.0.1:1/x').then((r) => { if (!r.ok) throw new"
                    + " Error(r.status) })",
                "-",
                "CMD bash -c exec 3<>/dev/tcp/127.0.0.1/1 && printf 'GET /x HTTP/1.0\\r\\n\\r\\n'"
                    + " >&3 && head -n 1 <&3 | grep -q ' 200'", "-",
            ])
    }
}

import Testing

@testable import Core

/// What an import may write of what people made: a manifest may be in a repository.
@Suite struct PlainTextsTests {
    private let texts = PlainTexts(names: ["db-1", "postgres", "crm"])

    @Test(
        "what is plainly no secret must stay readable",
        arguments: [
            ("WORKERS", "4"), ("DEBUG", "false"), ("CACHE", "512MiB"), ("EVERY", "30s"),
            ("BACKUP_SCHEDULE", "0 1 * * *"), ("HOME", "/var/lib/shop"), ("MODE", "debug"),
            ("SITE", "https://shop.example/start?from=mail"), ("DB", "postgres:5432"),
            ("SERVERS", "10.0.0.1:2379,10.0.0.2:2379"), ("FROM", "noreply@shop.example"),
            ("DB_USER", "shop_writer"), ("TZ", "Europe/Berlin"), ("LANG", "en_US.UTF-8"),
            ("S3_BUCKET", "shop-files-2"), ("DB_NAME", "crm"), ("EMPTY", ""),
            ("traefik.http.routers.a.rule", "Host(`shop.example`) && PathPrefix(`/api`)"),
        ])
    func plain(name: String, text: String) { #expect(texts.has(text, as: name)) }

    @Test(
        "whatever else there is must be taken for a secret, by any name",
        arguments: [
            ("UNSEAL", "made-up"), ("PEPPER", "pepper"), ("OTP_SEED", "JBSWY3DPEHPK3PXP"),
            ("LDAP_BIND", "cn=app:made-up"), ("BASIC", "app:hunter"), ("PIN", "x4711y"),
            ("DB_USER", "tr0ub4dor"), ("DB_USER", "app:hunter"), ("DB_PASSWORD_NAME", "QmFzZTY0=="),
            ("DATA", "QmFzZTY0=="),
            ("SENTRY", "https://0123456789abcdef0123@o1.example/5"),
            ("CALLBACK", "https://shop.example/done?sig=made-up"),
            ("OPTIONS", "host=db-1 pw=hunter"), ("HOME", "/9j4AAQSkZJRgABAQ"),
            ("WEBHOOK", "https://chat.example/hooks/T0/made"),
        ])
    func secret(name: String, text: String) { #expect(!texts.has(text, as: name)) }

    @Test(
        "of a command the option must be named whose value may be a secret, and never the value",
        arguments: [
            (["serve", "--port", "80", "--log-level=debug"], nil),
            (["sh", "-c", "sleep 5; exec worker --queue mails --every 30s"], nil),
            (["postgres", "-c", "max_connections=100"], nil),
            (["CMD-SHELL", "pg_isready -U postgres -d crm || exit 1"], nil),
            (["serve", "--admin-pw", "made-up"], "--admin-pw"),
            (["serve", "--auth=made"], "--auth"),
            (["cache", "requirepass", "made-up"], "requirepass"),
            (["sh", "-c", "PW=made-up exec serve"], "PW"), (["serve", "m4d3up0123"], "argument 2"),
        ] as [([String], String?)])
    func command(words: [String], doubt: String?) {
        #expect(texts.doubt(in: words) == doubt)
    }
}

/// The certificate that a member's Postgres shows its clients.
package struct Certificate: Equatable, Sendable, Codable {
    /// Until when it is valid, as openssl writes it; `nil`: it could not be read.
    var end: String?
    /// That is within 30 days.
    var isDue = false

    /// SQL: nothing where it takes no TLS.
    static let file =
        "SELECT 'certificate ' || current_setting('ssl_cert_file') WHERE current_setting('ssl') = 'on'"

    /// Asks in the member's container, as a part of another script: `said` and `status` are of psql, which was
    /// asked for the file. `none`: it takes no TLS, or has no certificate but Spilo's own, which is made for 30
    /// days where it was given none, and which no client can check.
    static let inside = #"""
        case $status:$said in
            0:*"certificate "*) said=${said##*"certificate "}
                # Spilo's name is found in a tenth of the time that x509 takes.
                said=$(cd "$PGDATA" && { openssl asn1parse -in "$said" | grep -o spilo.example.org ||
                    # After a failed reload, PostgreSQL still serves the certificate that it loaded before.
                    { [ "$said" -nt postmaster.opts ] && timeout 2 openssl s_client -starttls postgres \
                        -connect "127.0.0.1:$(sed -n 4p postmaster.pid)" </dev/null |
                        openssl x509 -noout -subject -enddate -checkend 2592000 | grep .; } ||
                    openssl x509 -noout -subject -enddate -checkend 2592000 -in "$said"; }) ;;
            0:*) said=spilo.example.org ;;
            *) said= ;;
        esac
        case $said in
            *spilo.example.org*) echo "certificate none" ;;
            *notAfter=*) printf "%s\n" "$said" | sed -n "s/^notAfter=/certificate &/p
                s/.*will expire.*/certificate due/p" ;;
            *) echo "certificate unknown" ;;
        esac
        """#

    static func read(_ output: [UInt8]) throws(AnswerProblem) -> Certificate? {
        let lines = String(decoding: output.prefix(4096), as: UTF8.self).split(separator: "\n")
        if lines == ["none"] { return nil }
        guard let end = lines.first, end.hasPrefix("notAfter=") else {
            throw AnswerProblem(
                asked: "openssl", saw: output, expected: "the certificate's expiration date")
        }
        return Certificate(
            end: String(end.dropFirst("notAfter=".count)).cut(toBytes: 40).printable,
            isDue: lines.contains("due"))
    }

    /// `Jan  1 15:00:00 2027 GMT`, in seconds since the epoch.
    var endsAt: Int64? {
        let words = (end ?? "").split(separator: " ")
        guard words.count == 5, words[4] == "GMT" else { return nil }
        return Moments.seconds(words[1], words[0], words[3], words[2])
    }
}

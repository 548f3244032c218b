extension Backups {
    private static let secret = Shape.object(
        ObjectShape(keys: [
            Key("secret", .text(.secretName), isRequired: true, "The secret that holds the value.")
        ]))

    private static let bucket = ObjectShape(keys: [
        Key(
            "bucket", .text(.bucket), isRequired: true,
            "The name of the bucket, which must already exist."),
        Key("endpoint", .text(.webAddress), "The URL of the object storage. Default: Amazon S3."),
        Key("region", .text(.word), default: Store.region, "The region of the bucket."),
        Key("prefix", .text(.storePath), "A prefix (directory) within the bucket. Default: none."),
        Key(
            "caFile", .text(.localPath),
            "A PEM file with the CA that signed the object storage's certificate, relative"
                + " to the manifest."
        ),
        Key(
            "objectLock", .text(.days),
            "How long uploaded objects are protected from deletion. The bucket must have"
                + " Object Lock enabled."),
    ])

    private static let place = ObjectShape(keys: [
        Key(
            "s3", .object(bucket), isRequired: true,
            "A bucket in Amazon S3 or in S3-compatible object storage."),
        Key("accessKey", secret, "The S3 access key ID."),
        Key("secretKey", secret, "The S3 secret access key."),
        Key(
            "iamRole", .boolean, default: false,
            "Use each server's IAM role instead of accessKey and secretKey."),
    ])

    package static let keys = [
        Key(
            "storage", .object(place), isRequired: true,
            "The object storage that holds the backups and the WAL archive."),
        Key(
            "additionalStorage", .list(of: .object(place), atLeast: 0),
            "Further buckets that receive all backups and WAL. WAL stays on the servers"
                + " until every bucket has accepted it."),
        Key(
            "schedule", .text(.schedule), default: standard.schedule,
            "When backups are created, as a cron expression in UTC."),
        Key(
            "source", .words(["leader", "replica"]), default: "leader",
            "Which member creates backups. If no replica is streaming, the leader creates them."),
        Key(
            "incrementals", .integer(0...30), default: standard.deltas,
            "The number of scheduled incremental backups between two full backups."),
        Key(
            "limits",
            .object(
                ObjectShape(keys: [
                    Key(
                        "bandwidth", .quantity,
                        "The maximum amount of data that a backup uploads per second. Default: no limit."
                    ),
                    Key(
                        "disk", .quantity,
                        "The maximum amount of data that a backup reads from disk per second. Default:"
                            + " no limit."),
                ])), "Rate limits that reduce the impact of a backup on clients."),
        Key(
            "retention", .text(.days), default: standard.keep.inWords,
            "The retention period: how far back point-in-time recovery can reach."),
        Key(
            "rpo", .duration, default: standard.maxLoss.text,
            "The recovery point objective: how much recent data may be lost if all servers"
                + " are lost. WAL is archived at least this often."),
        Key(
            "encryption", secret.orDeclined,
            "The secret that encrypts the backups, or none. They cannot be restored without it."),
        Key(
            "verify", .text(.days), default: standard.verify.inWords,
            "The maximum age of the last restore test."),
    ]
}

extension TextRule {
    static let bucket = TextRule(
        expectation: "a bucket name of 3 to 63 lower-case letters, digits, dots and hyphens",
        pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$", maximumLength: 63,
        accepts: { text in
            let ends = [text.utf8.first, text.utf8.last].compactMap(\.self)
            return text.utf8.count >= 3 && ends.allSatisfy { $0.isLower || $0.isDigit }
                && text.utf8.allSatisfy { $0.isLower || $0.isDigit || $0 == 0x2d || $0 == 0x2e }
        })

    static let webAddress = TextRule(
        expectation: "a URL such as https://store.example:9000",
        pattern: "^https?://[A-Za-z0-9.\\[\\]:-]+$", maximumLength: 253,
        accepts: { text in
            guard let scheme = ["https://", "http://"].first(where: text.hasPrefix) else {
                return false
            }
            let host = text.utf8.dropFirst(scheme.utf8.count)
            return !host.isEmpty && host.areLettersDigits(or: ".[]:-")
                && text.hostAddressFault == nil
        },
        hint: {
            $0.contains("://")
                ? $0.hostAddressFault ?? "put the path in s3.prefix" : "start the URL with https://"
        })

    static let storePath = TextRule(
        expectation:
            "a prefix such as databases/prod, without special characters or a leading or trailing slash",
        pattern: "^[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+)*$", maximumLength: 255,
        accepts: { text in
            text.utf8.split(separator: 0x2f, omittingEmptySubsequences: false).allSatisfy {
                !$0.isEmpty && $0.areLettersDigits(or: "._-")
            }
        })

    /// The five time fields of a cron line. Shorthands such as `@daily` are not accepted.
    static let schedule = TextRule(
        expectation: "a cron expression with five fields, such as 0 1 * * *",
        pattern: "^[0-9*,/A-Za-z-]+( [0-9*,/A-Za-z-]+){4}$", maximumLength: 100,
        accepts: { CronSchedule($0) != nil },
        hint: { text in
            CronSchedule.fault(in: text).flatMap { $0 == .fieldCount ? nil : $0.description }
        })

    static let days = TextRule(
        expectation:
            "a duration in days, such as 14 days or 30d (daily, weekly and monthly also work)",
        pattern: "^(daily|weekly|monthly|0*[1-9][0-9]{0,4}(d| days?))$",
        accepts: { Duration(days: $0) != nil })
}

extension Backups {
    private static let secret = Shape.object(
        ObjectShape(keys: [
            Key("secret", .text(.secretName), isRequired: true, "The secret that holds the value.")
        ]))

    private static let bucket = ObjectShape(keys: [
        Key("bucket", .text(.bucket), isRequired: true, "The bucket; it has to exist."),
        Key("endpoint", .text(.webAddress), "Where the store answers. Default: Amazon's."),
        Key("region", .text(.word), default: Store.region, "Its region."),
        Key("path", .text(.storePath), "A folder of the bucket. Default: none."),
        Key(
            "authority", .text(.word),
            "A file with the authority that signed the store's certificate; relative to the manifest."
        ),
        Key(
            "lock", .text(.days),
            "For how long nobody can delete what was sent. The bucket needs object lock."),
    ])

    private static let place = ObjectShape(keys: [
        Key(
            "s3", .object(bucket), isRequired: true,
            "A bucket of Amazon's, or one that works like it."),
        Key("accessKey", secret, "Who writes there."),
        Key("secretKey", secret, "The key's secret half."),
        Key(
            "serverRole", .boolean, default: false,
            "In place of keys: the role that each server has in its cloud (IAM)."),
    ])

    package static let keys = [
        Key("store", .object(place), isRequired: true, "Where the backups are kept."),
        Key(
            "moreStores", .list(of: .object(place), atLeast: 0),
            "Other places that get the same. Each has to take the WAL."),
        Key(
            "schedule", .text(.schedule), default: standard.schedule,
            "When a backup is made, as cron writes it; in UTC."),
        Key(
            "madeBy", .words(["leader", "replica"]), default: "leader",
            "Who sends the data. Where no replica streams, the leader does."),
        Key(
            "deltas", .integer(0...30), default: standard.deltas,
            "How many backups of the schedule have only what changed, between two whole ones."),
        Key(
            "limits",
            .object(
                ObjectShape(keys: [
                    Key(
                        "line", .quantity, "What a backup may send in a second. Default: no limit."),
                    Key("disk", .quantity, "What it may read in a second. Default: no limit."),
                ])), "So that clients do not feel a backup."),
        Key("keep", .text(.days), default: standard.keep.inWords, "How far back one can go."),
        Key(
            "maxLoss", .duration, default: standard.maxLoss.text,
            "How much may be lost with all servers. The WAL is sent at least this often."),
        Key("encryption", secret, "Backups are encrypted with this, and worth nothing without it."),
        Key(
            "verify", .text(.days), default: standard.verify.inWords,
            "How old the last proof by a restore may be."),
    ]
}

extension TextRule {
    static let bucket = TextRule(
        expectation: "a bucket's name: lower-case letters, digits, dots and hyphens, 3 to 63 long",
        pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$", maximumLength: 63,
        accepts: { text in
            let ends = [text.utf8.first, text.utf8.last].compactMap(\.self)
            return text.utf8.count >= 3 && ends.allSatisfy { $0.isLower || $0.isDigit }
                && text.utf8.allSatisfy { $0.isLower || $0.isDigit || $0 == 0x2d || $0 == 0x2e }
        })

    static let webAddress = TextRule(
        expectation: "an address such as https://store.example:9000",
        pattern: "^https?://[A-Za-z0-9.\\[\\]:-]+$", maximumLength: 253,
        accepts: { text in
            guard let scheme = ["https://", "http://"].first(where: text.hasPrefix) else {
                return false
            }
            let host = text.utf8.dropFirst(scheme.utf8.count)
            return !host.isEmpty && host.areLettersDigits(or: ".[]:-")
        },
        hint: { $0.contains("://") ? "a folder goes into path" : "begin it with https://" })

    static let storePath = TextRule(
        expectation: "a folder's name of letters, digits and . _ -, several joined by /",
        pattern: "^[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+)*$", maximumLength: 255,
        accepts: { text in
            text.utf8.split(separator: 0x2f, omittingEmptySubsequences: false).allSatisfy {
                !$0.isEmpty && $0.areLettersDigits(or: "._-")
            }
        })

    /// What cron takes and nobody mistakes: its five fields.
    static let schedule = TextRule(
        expectation: "five fields as cron has them, such as 0 1 * * *",
        pattern: "^[0-9*,/A-Za-z-]+( [0-9*,/A-Za-z-]+){4}$", maximumLength: 100,
        accepts: { text in
            let fields = text.split(separator: " ", omittingEmptySubsequences: false)
            return fields.count == 5 && zip(fields, cronLimits).allSatisfy(isCronField)
        })

    /// Minute, hour, day, month, day of the week.
    private static let cronLimits = [0...59, 0...23, 1...31, 1...12, 0...7]
    private static let cronNames = Set(
        "jan feb mar apr may jun jul aug sep oct nov dec sun mon tue wed thu fri sat"
            .split(separator: " "))

    /// Cron drops all lines where it does not understand one: `*`, `1-5`, `*/10`, `mon,thu`.
    private static func isCronField(_ text: Substring, _ limits: ClosedRange<Int>) -> Bool {
        func isNumber(_ text: Substring) -> Bool {
            !text.isEmpty && text.utf8.allSatisfy(\.isDigit)
        }
        return text.split(separator: ",", omittingEmptySubsequences: false).allSatisfy { part in
            let halves = part.split(separator: "/", omittingEmptySubsequences: false)
            let ends = halves[0].split(separator: "-", omittingEmptySubsequences: false)
            let isRange =
                halves[0] == "*"
                || ends.count <= 2
                    && ends.allSatisfy { end in
                        limits.upperBound <= 12 && cronNames.contains(Substring(end.lowercased()))
                            || isNumber(end) && Int(end).map(limits.contains) ?? false
                    }
            let isStepped = halves.count == 1 || isNumber(halves[1]) && Int(halves[1]) ?? 0 > 0
            return halves.count <= 2 && isRange && isStepped
        }
    }

    static let days = TextRule(
        expectation: "a time such as 14 days, or daily, weekly or monthly",
        pattern: "^(daily|weekly|monthly|0*[1-9][0-9]{0,4} days?)$",
        accepts: { Duration(days: $0) != nil })
}

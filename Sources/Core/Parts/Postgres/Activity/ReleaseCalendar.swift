/// PostgreSQL's minor releases, which are scheduled for the second Thursday of February, May, August and November.
///
/// Quarters are counted from November 2024, which is 0. The calendar needs no network: later releases are assumed to
/// follow the schedule. An unscheduled release that is not listed here makes a version look one quarter newer.
enum ReleaseCalendar {
    /// The quarter of each minor release of version 17, from 17.1 on. A repeated quarter is an unscheduled release.
    private static let quarters = [0, 0, 1, 1, 2, 3, 4, 5, 5, 6, 7, 8]
    /// The minor number of each major version that appeared together with 17.1.
    private static let minorInFirstQuarter = [13: 17, 14: 14, 15: 9, 16: 5, 17: 1, 18: -5]

    /// How many scheduled releases came after a version, until its end of life.
    /// - Parameters:
    ///   - version: as `server_version_num` has it.
    ///   - now: seconds since 1970.
    static func releases(after version: Int, at now: Int64) -> Int {
        let (major, minor) = version.quotientAndRemainder(dividingBy: 10_000)
        guard (13..<100).contains(major) else { return 0 }
        let first = (major - 17) * 4
        let own = minor == 0 ? first - 1 : quarter(major: major, minor: minor) ?? first + minor - 1
        let latest = (first...first + 20).last { date(of: $0).map { $0 <= now } ?? false }
        return max(0, (latest ?? own) - own)
    }

    private static func quarter(major: Int, minor: Int) -> Int? {
        minorInFirstQuarter[major].map { start in
            let index = minor - start
            if index < 0 { return index }
            return index < quarters.count
                ? quarters[index] : quarters[quarters.count - 1] + index - quarters.count + 1
        }
    }

    /// The 15th of the month, by which the second Thursday has passed.
    private static func date(of quarter: Int) -> Int64? {
        let (year, month) = (2024 * 12 + 10 + quarter * 3).quotientAndRemainder(dividingBy: 12)
        return Moments.seconds(of: "\(year)-\(month < 9 ? "0" : "")\(month + 1)-15T00:00:00Z")
    }
}

import Glibc

/// Local time in a policy's time zone.
enum WallClock {
    /// Call this before anything else runs, because the C library has one time zone for the whole process.
    static func use(_ zone: String) {
        unsafe setenv("TZ", zone, 1)
        tzset()
    }

    /// The seconds since 1970 that a clock in that zone shows at `moment`.
    static func local(_ moment: Int64) -> Int64 {
        var (seconds, parts) = unsafe (time_t(moment), tm())
        unsafe localtime_r(&seconds, &parts)
        return unsafe moment + Int64(parts.tm_gmtoff)
    }

    static var now: Int64 { local(Int64(time(nil))) }
}

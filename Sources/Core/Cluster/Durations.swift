/// Durations as people and programs read them.
extension Duration {
    /// `10m`, `90s`, `1.5s`: as the manifest writes durations.
    package var text: String {
        let (seconds, attoseconds) = components
        if attoseconds != 0 {
            let tenths = seconds * 10 + attoseconds / 100_000_000_000_000_000
            return "\(tenths / 10).\(tenths % 10)s"
        }
        return seconds != 0 && seconds % 60 == 0 ? "\(seconds / 60)m" : "\(seconds)s"
    }

    /// `0.4s`, `12s`, `2m03s`, `1h02m`: as exact as it is useful.
    package var elapsedText: String {
        let (seconds, attoseconds) = components
        if seconds < 10 {
            return "\(seconds).\(attoseconds / 100_000_000_000_000_000)s"
        }
        if seconds < 60 { return "\(seconds)s" }
        let minutes = seconds / 60
        if minutes < 60 { return "\(minutes)m\((seconds % 60).twoDigits)s" }
        return "\(minutes / 60)h\((minutes % 60).twoDigits)m"
    }

    /// `4 minutes`: as people say it.
    var inWords: String {
        let seconds = components.seconds
        return switch seconds {
        case ..<120: plural(seconds, "second")
        case ..<7200: plural(seconds / 60, "minute")
        case ..<172_800: plural(seconds / 3600, "hour")
        case _ where seconds.isMultiple(of: 365 * 86_400): plural(seconds / (365 * 86_400), "year")
        default: plural(seconds / 86_400, "day")
        }
    }

    /// `40 s`, `12 min`, `3 h`, `2 days`: how long roughly.
    package static func rounded(seconds: Int64) -> String {
        switch seconds {
        case ..<60: "\(max(1, seconds)) s"
        case ..<3600: "\(seconds / 60) min"
        case ..<(48 * 3600): "\(seconds / 3600) h"
        default: "\(seconds / 86400) days"
        }
    }

    /// Milliseconds are as fine as anything here is measured.
    var inSeconds: Double {
        let (seconds, attoseconds) = components
        return Double(seconds * 1000 + attoseconds / 1_000_000_000_000_000) / 1000
    }

    var nanoseconds: Int64 {
        components.seconds * 1_000_000_000 + components.attoseconds / 1_000_000_000
    }

    /// Rounded up, for options that count in seconds.
    var wholeSeconds: Int64 { components.seconds + (components.attoseconds > 0 ? 1 : 0) }
}

/// `1 step`, `3 steps`
package func plural(_ number: some BinaryInteger, _ noun: String) -> String {
    "\(number) \(noun)\(number == 1 ? "" : "s")"
}

extension Int64 {
    /// `07`
    var twoDigits: String { self < 10 ? "0\(self)" : "\(self)" }
}

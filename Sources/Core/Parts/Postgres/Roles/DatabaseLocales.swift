/// Declared locales that a database cannot get.
extension Draft {
    /// glibc takes en_US.UTF-8 and en_US.utf8 for the same locale.
    static func normalized(locale: String) -> String {
        locale.lowercased().filter { $0 != "-" }
    }

    func refuseMissing(locale: String, of name: String, _ seen: ObservedCatalog) {
        guard let available = seen.locales, !DatabaseStage(self).isImageDue else { return }
        let wanted = Self.normalized(locale: locale)
        // A locale that exists only in UTF-8 may be listed without its encoding.
        let spellings = [wanted, wanted.replacing(".utf8", with: "")]
        // Only the encoding is case-insensitive.
        let language = locale.prefix { $0 != "." && $0 != "@" }
        let isAvailable = available.contains {
            $0.hasPrefix(language) && spellings.contains(Self.normalized(locale: $0))
        }
        guard !isAvailable else { return }
        block(
            code: .databaseLocaleUnavailable, "database \(name)",
            seen: "the image does not include the locale \(locale)",
            expected: "one of \(available.abridged)",
            remedy: "Correct the name, or use an image that includes the locale.")
    }

    func refuse(locale: String, of name: String, whichHas actual: String) {
        guard Self.normalized(locale: locale) != Self.normalized(locale: actual) else { return }
        block(
            code: .databaseLocaleDiffers, "database \(name)",
            seen: "it has the locale \(actual), and PostgreSQL cannot change that",
            expected: "the declared locale \(locale)",
            remedy: "Declare the present locale, or load a dump into a new database.")
    }
}

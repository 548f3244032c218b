#if MUTANTS
    import Glibc
#endif

extension Guard {
    /// Whether `make mutate` has taken it away, to see who notices.
    ///
    /// Only a build with `-DMUTANTS` can do that, and only `Rules.check` asks.
    var isTakenAway: Bool {
        #if MUTANTS
            Self.taken != nil && Self.taken == String("\(self)".prefix { $0 != "(" })
        #else
            false
        #endif
    }

    #if MUTANTS
        private static let taken = unsafe getenv("MATRIARCH_MUTANT")
            .map { unsafe String(cString: $0) }
    #endif
}

/// Fresh readings for a run.
package protocol ReadingSource: Sendable {
    /// Reads exactly `needs` anew and leaves the rest of `observed` as it was. What could not be
    /// looked at says so in the result.
    func refresh(_ observed: Observed, _ needs: Set<ReadingNeed>) async -> Observed
    /// `needs`, and what else has to be read with them because of what is known so far.
    func complete(_ needs: Set<ReadingNeed>, knowing observed: Observed) -> Set<ReadingNeed>
}

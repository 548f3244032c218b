extension Policy {
    /// The settings that are valid but cannot do what they suggest, one clause each.
    /// - Parameter local: the present moment on a clock in the policy's time zone.
    package func ineffectiveSettings(at local: Int64) -> [String] {
        let all = [usual] + clusters.values
        var found: [String] = []
        if approvers == nil, all.contains(where: { $0.requires(.approval) }) {
            found.append(
                "the policy requires approvals, but has no approvers, so no plan can be approved")
        }
        let entries =
            [("the policy", usual)]
            + clusters.sorted { $0.key < $1.key }.map { ("the policy for \($0.key)", $0.value) }
        for (index, (subject, terms)) in entries.enumerated() where terms.answers != nil {
            let isTop = index == 0
            let hasOwnWindows = terms.windows.words != (isTop ? "" : usual.windows.words)
            guard terms.requires(.window) else {
                // A cluster's entry may use the windows that it inherits.
                if hasOwnWindows, !isTop || !all.contains(where: { $0.requires(.window) }) {
                    found.append(
                        "\(subject) has windows, but they apply only to restore tests, because no kind of step under"
                            + " apply is marked window")
                }
                continue
            }
            // What an entry only inherits is reported once, for the top level.
            guard isTop || hasOwnWindows || !usual.requires(.window) else { continue }
            if terms.windows.words.isEmpty {
                found.append(
                    "\(subject) marks steps with window, but has no windows, so those steps can run at any time"
                )
            } else if terms.windows.nextOpening(from: local) == nil {
                found.append(
                    "\(subject) has no window of more than five minutes within a year, so steps that are"
                        + " marked window never run")
            }
        }
        for text in Set(all.flatMap { $0.windows.obsoleteSpans(at: local).map(\.text) }).sorted() {
            found.append("the period \(text) is in the past, so check its year or remove it")
        }
        return found
    }
}

extension Policy.Terms {
    /// Whether the policy explicitly names this requirement for some kind of step.
    fileprivate func requires(_ need: Policy.Need) -> Bool {
        answers?.values.contains { $0.contains(need) } == true
    }
}

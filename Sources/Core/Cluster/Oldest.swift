/// The oldest versions that checks let pass. The table of docs/reference/compatibility.md is held to them.
enum Oldest: String, CaseIterable {
    /// Before, it has no `up --pull`.
    case compose = "2.8"
    case etcdWithTLS = "3.5"
    /// With an older WAL-G nobody can look into the store.
    case spiloWithBackups = "3.3-p2"

    func isMet(by version: String) -> Bool {
        func plain(_ text: String) -> String { text.replacing("-p", with: ".") }
        return plain(version).isVersion(
            since: plain(rawValue).split(separator: ".").compactMap { Int($0) })
    }
}

/// What `--version`, the packages and each history entry say. CONTRIBUTING.md tells when to change it.
enum Version {
    static let text = "0.1.0"
}

import LibYAML

/// What a manifest means, checked: names that lead somewhere, ports that are free, rules of the
/// systems behind it. Every problem, not the first. What is missing or malformed is not repeated.
struct Checks {
    let root: View
    let desired: Desired
    let file: String
    /// Those of the clusters that were read before, and of this one.
    var claims: Claims
    private(set) var problems: [Problem] = []

    mutating func run() {
        nodes()
        secrets()
        serviceNames()
        composeNames()
        dependencies()
        if isFirstOfItsName() {
            project()
            ports()
        }
        networks()
        publicAddresses()
        zones()
        etcd()
        members()
        placement()
        dynamicConfiguration()
        permanentSlots()
        localConfiguration()
        tags()
        parameters()
        environments()
        plainServices()
        catalog()
        extensions()
        volumes()
        images()
        disks()
        health()
        pooler()
        budget()
        backups()
        tls()
        firewall()
        fence()
        migration()
        monitoring()
        dnsName()
        supabase()
        sites()
        unreadKeys()
    }

    mutating func error(
        _ mark: YAMLMark, _ found: String, expected: String? = nil, hint: String? = nil
    ) {
        problems.append(Problem(file, mark, found, expected: expected, hint: hint))
    }

    mutating func warn(_ mark: YAMLMark, _ found: String, hint: String? = nil) {
        problems.append(Problem(file, mark, found, severity: .warning, hint: hint))
    }

    /// Every part that has an environment, with its path.
    var parts: [(path: String, view: View)] {
        var parts = [("etcd", root["etcd"]), ("postgres", root["postgres"])] + components
        parts += named(in: ["postgres.members"]).map { ($0.path, $0.view) }
        return parts + services
    }

    var components: [(path: String, view: View)] {
        desired.components.kinds.map {
            let name = $0.service.rawValue
            return (name, root[name])
        }
    }

    /// Supabase's and other services, with their paths.
    var services: [(path: String, view: View)] {
        named(in: ["supabase", "services"]).map { ($0.path, $0.view) }
    }

    /// Of etcd and of Postgres.
    static let members = ["etcd.members", "postgres.members"]

    /// What has a name of its own in these blocks, with its path.
    func named(in blocks: [String]) -> [(path: String, name: String, view: View)] {
        blocks.flatMap { block in
            block.split(separator: ".").reduce(root) { $0[String($1)] }.entries.map {
                ("\(block).\($0.key)", $0.key, $0.view)
            }
        }
    }
}

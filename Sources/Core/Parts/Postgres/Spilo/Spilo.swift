/// The facts about Zalando's Spilo image. They also hold for an image that is derived from it.
enum Spilo {
    static let paths = PostgresImage.Paths(
        home: "/home/postgres", volume: "/home/postgres/pgdata",
        root: "/home/postgres/pgdata/pgroot",
        data: "/home/postgres/pgdata/pgroot/data",
        // Below the directory whose owner Spilo corrects at each start.
        walVolume: "/home/postgres/pgdata/pgroot/wal",
        serverLogs: "/home/postgres/pgdata/pgroot/pg_log", programs: "/usr/lib/postgresql",
        sharedFiles: "/usr/share/postgresql", patroniConfiguration: "/run/postgres.yml",
        services: "/etc/service")

    /// Spilo leaves these IDs to the package manager, so `CheckImage` compares them with each new image.
    static let owner = PostgresImage.Owner(user: 101, group: 103)

    static let variables = PostgresImage.Variables(
        scope: "SCOPE", configuration: "SPILO_CONFIGURATION", version: "PGVERSION",
        etcdHosts: "ETCD3_HOSTS", superuser: "PGUSER_SUPERUSER",
        superuserPassword: "PGPASSWORD_SUPERUSER", replicationUser: "PGUSER_STANDBY",
        replicationPassword: "PGPASSWORD_STANDBY", adminUser: "PGUSER_ADMIN",
        adminPassword: "PGPASSWORD_ADMIN", allowsPlainConnections: "ALLOW_NOSSL",
        crontab: "CRONTAB", home: "PGHOME", root: "PGROOT", data: "PGDATA",
        provider: "SPILO_PROVIDER")

    /// Spilo 4's `shared_preload_libraries`, unless its local configuration has another list.
    static let preloadedLibraries = [
        "bg_mon", "pg_stat_statements", "pgextwlist", "pg_auth_mon", "set_user", "timescaledb",
        "pg_cron", "pg_stat_kcache",
    ]

    /// The `max_connections` that Spilo gives a new cluster whose first member may use this much memory.
    static func maxConnections(memory: ByteCount) -> Int {
        Int(min(max((memory.bytes >> 20) / 30, 100), 1000))
    }

    /// The extensions that Spilo updates to the image's version at every promotion.
    static let updatedExtensions =
        ["timescaledb", "timescaledb_toolkit", "postgis"] + ownExtensions
    /// The updated extensions that Spilo installs in every cluster.
    static let ownExtensions = ["pg_auth_mon", "pg_cron", "set_user"]

    /// Describes an image. What the image reports takes precedence over its name, which is all there is to go by
    /// until a server has pulled it.
    static func image(_ reference: ImageReference, reporting facts: ImageFacts? = nil)
        -> PostgresImage
    {
        var image = PostgresImage(paths: paths, owner: owner, variables: variables)
        image.newestVersion = facts?.newestVersion ?? reference.versionInName
        // A release includes the four versions before its own, and five up to version 16.
        image.majorVersions = image.newestVersion.map {
            max(0, $0 - ($0 > 16 ? 4 : 5))...max(0, $0)
        }
        return image
    }

    /// Reads the facts from an image's environment; `nil` if the image is not built like Spilo.
    static func facts(in environment: [String: ObservedText], user: String? = nil) -> ImageFacts? {
        guard environment[variables.root] != nil else { return nil }
        let directories = environment["PATH"]?.reveal()?.split(separator: ":") ?? []
        let versions = directories.filter { $0.hasPrefix(paths.programs + "/") }.compactMap {
            Int($0.dropFirst(paths.programs.count + 1).prefix { $0 != "/" })
        }
        let name = user?.prefix { $0 != ":" } ?? ""
        return ImageFacts(
            newestVersion: versions.filter((10..<100).contains).max(),
            user: ["", "0", "root"].contains(name) ? nil : String(name.prefix(64)).printable)
    }

    /// The text of a resource script, with the image's paths in place of `@PGDATA@` and `@PGROOT@`.
    static func script(_ resource: [UInt8]) -> String {
        let parts = resource.split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        let values = [variables.data: paths.data, variables.root: paths.root]
        var text = parts[0]
        for (previous, part) in zip(parts, parts.dropFirst()) {
            text += values[part] ?? (values[previous] == nil ? "@" + part : part)
        }
        return text
    }

    /// Shell code for a container that bypasses the image's entrypoint. A compressed image unpacks itself only at
    /// its normal start, and lacks most programs until then.
    static let unpacking = """
        if [ -e /a.tar.xz ]; then
            { tar -xpJf /a.tar.xz -C / && ln -snf dash /bin/sh && rm /a.tar.xz; } >/dev/null 2>&1
        fi

        """

    /// Shell code for the same containers, which selects the locales as the entrypoint would.
    static let selectingLocales =
        "[ \"${USE_OLD_LOCALES:-}\" != true ] || ln -snf /usr/lib/locale/locale-archive.18 /run/locale-archive"
}

extension ImageReference {
    /// The `17` of `ghcr.io/zalando/spilo-17:4.0-p3`.
    fileprivate var versionInName: Int? {
        let words = name.split(separator: "-", maxSplits: 2, omittingEmptySubsequences: false)
        guard words.count > 1, words[0] == "spilo", words[1].utf8.allSatisfy(\.isDigit) else {
            return nil
        }
        return Int(words[1])
    }

    /// Whether the name is that of Zalando's own image or of a mirror: `spilo-17` with any tag.
    var isPlainSpilo: Bool { versionInName.map { name == "spilo-\($0)" } ?? false }

    /// Whether the tag shows that this is an earlier release of Spilo.
    func isSpilo(before release: [Int]) -> Bool {
        guard isPlainSpilo, let tag, tag.first?.isNumber == true else { return false }
        return !tag.isVersion(since: release)
    }
}

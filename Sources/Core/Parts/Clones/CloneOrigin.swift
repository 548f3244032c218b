import LibCrypto

/// The cluster whose backups another one begins with, and what the clone does to that data.
///
/// The origin's backup key and S3 credentials reach a server only as the input of the program that restores.
package struct CloneOrigin: Hashable, Sendable {
    package let cluster: ClusterName
    private let store: Backups.Store
    private let encryption: SecretName?
    private let caFile: SecretName?
    private let originDatabase: String
    private let cloneDatabase: String
    private let clone: Clone?
    private var secrets: [SecretName: Secret] = [:]
    private var mask = ""

    /// - Throws: why the clone could not run on the origin's backups.
    package init(_ origin: Desired, for clone: Desired) throws(UnknownName) {
        guard let theirs = origin.components[Backups.self] else {
            throw UnknownName(text: "\(origin.name) has no backups configured")
        }
        guard origin.clone == nil || clone.clone != nil else {
            throw UnknownName(
                text:
                    "\(origin.name) is declared as a clone and \(clone.name) is not, so the manifests seem to be swapped."
                    + " The manifest after --as loses its data; if that is meant, give it a clone block"
            )
        }
        let own = clone.components[Backups.self]
        let versions = [origin, clone].compactMap { Spilo.image($0.postgres.image).newestVersion }
        let isApart =
            Set(origin.nodes.map(\.address)).isDisjoint(with: clone.nodes.map(\.address))
            || origin.project.name != clone.project.name
                && origin.project.directory != clone.project.directory
        let needs: [(Bool, String)] = [
            (origin.name != clone.name, "a name other than \(origin.name)"),
            (
                isApart,
                "servers that \(origin.name) does not use, or its own project.name and"
                    + " project.directory"
            ),
            (own != nil, "a backups block, with its own credentials and encryption key"),
            // That one cannot be renamed.
            (
                origin.postgres.database != "postgres" || clone.postgres.database == "postgres",
                "database: postgres, like \(origin.name)"
            ),
            (Set(versions).count < 2, "the same major version of PostgreSQL as \(origin.name)"),
        ]
        if let (_, lack) = needs.first(where: { !$0.0 }) {
            throw UnknownName(text: "a clone needs \(lack)")
        }
        (cluster, encryption, self.clone) = (origin.name, theirs.encryption, clone.clone)
        let store = theirs.stores.first { own?.store.isBeside($0) == true } ?? theirs.store
        (self.store, caFile) = (
            store, theirs.publicFiles.filter { $0.value == store.authority }.keys.min()
        )
        (originDatabase, cloneDatabase) = (origin.postgres.database, clone.postgres.database)
    }

    /// The origin's secrets with which its backups are read.
    package var secretNames: Set<SecretName> {
        Set([store.accessKey, store.secretKey, encryption, caFile].compactMap(\.self))
    }

    /// - Parameter secrets: the origin's, at least those of `secretNames`.
    package func with(secrets: Secrets, mask: String?) -> CloneOrigin {
        var origin = self
        origin.secrets = secrets.values.filter { secretNames.contains($0.key) }
        origin.mask = mask ?? ""
        return origin
    }

    /// Refuses a clone whose servers would get a password, a signing key or backup credentials of the origin.
    /// - Parameter theirs: the origin's secrets, as far as they are available.
    package static func checkSeparation(
        of clone: Desired, _ own: Secrets, from origin: Desired, _ theirs: Secrets
    ) throws(UnknownName) {
        let stores = origin.components[Backups.self]?.stores ?? []
        let guarded = Set(origin.secretRecipes.keys).union(stores.compactMap(\.secretKey))
            .union([origin.tls?.keySecret].compactMap(\.self))
        let values = Set(guarded.compactMap { theirs[$0] })
        let same = clone.neededSecrets.keys.filter { own[$0].map(values.contains) == true }.sorted()
        guard !same.isEmpty else { return }
        throw UnknownName(
            text:
                "a clone needs secrets of its own, but it shares \(same.map(\.rawValue).abridged) with \(origin.name)."
                + " Whoever can use the clone could then log in to \(origin.name), or read its backups."
                + " Remove those values from the clone's secrets, and run matriarch secrets")
    }

    /// The servers that keep the origin's backup key, as their current key or a previous one.
    func serversWithKey(in observed: Observed) -> [NodeName] {
        guard let key = encryption.flatMap({ secrets[$0] }) else { return [] }
        return observed.nodes.filter { BackupKeyring.keys(on: $0.value.value).contains(key) }.keys
            .sorted()
    }

    /// Whether the manifest declares the cluster as disposable.
    var deletesPreviousData: Bool { clone != nil }

    /// What happens to the data before anybody can log in, for the plan.
    var preparations: [String] {
        let emptied = clone?.emptiedTables ?? []
        let masking = [
            emptied.isEmpty ? nil : "these tables are emptied: \(emptied.abridged)",
            clone?.mask.map { "\($0) masks the data" },
        ].compactMap(\.self)
        return [
            "logins, sessions, cron jobs, subscriptions and foreign servers' passwords are disabled"
        ]
            + (masking.isEmpty
                ? ["all rows are copied as they are, because the manifest has no clone.mask"]
                : masking)
    }

    private var truncation: String { clone?.truncation(mainDatabase: originDatabase) ?? "" }

    /// Tells data that was masked in this way from the result of an earlier attempt.
    var maskingDigest: String { Digest.sha256((truncation + mask).utf8).hexadecimal }

    /// The variables that restore_clone.sh reads from standard input. The braces make incomplete input a syntax error.
    var input: Script.Input {
        // The clone's own values of the optional settings must not apply to the origin's storage.
        var settings =
            "unset ENCRYPTION_KEY AWS_ENDPOINT AWS_S3_FORCE_PATH_STYLE WALG_S3_CA_CERT_FILE\n"
        var readOnly = store
        (readOnly.authority, readOnly.lock) = (nil, nil)
        settings += readOnly.settings(
            of: cluster, Secrets(secrets), encryption.flatMap { secrets[$0] })
        let variables: KeyValuePairs = [
            "ORIGIN_SETTINGS": settings,
            "origin_ca": Backups.certificates(in: caFile.flatMap { secrets[$0] }?.reveal() ?? "")
                .joined(),
            "origin_database": originDatabase, "clone_database": cloneDatabase,
            "truncation": truncation,
            "mask_name": clone?.mask ?? "", "mask": mask,
        ]
        return .sensitive(Secret("{\n" + variables.map(Backups.setting).joined() + "}\n"))
    }
}

extension Backups.Store {
    fileprivate func isBeside(_ other: Self) -> Bool {
        (endpoint, bucket, path) == (other.endpoint, other.bucket, other.path)
    }
}

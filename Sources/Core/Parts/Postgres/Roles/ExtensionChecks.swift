import LibYAML

extension Postgres {
    /// The only database in which pg_cron can be created.
    var cronDatabase: String { declared("cron.database_name")?.string ?? "postgres" }

    /// The libraries that the manifest names, even in a notation that `validate` warns about.
    var preloadedLibraries: [String] {
        let value = declared("shared_preload_libraries")
        let text = value?.string ?? value?.array?.compactMap(\.string).joined(separator: ",")
        return text?.split { ", \"'".contains($0) }
            .map { String($0.trimmingPrefix("$libdir/")) } ?? Spilo.preloadedLibraries
    }

    private func declared(_ parameter: String) -> JSONValue? {
        [spiloConfiguration, configuration].lazy
            .compactMap { $0["postgresql"]?["parameters"]?[parameter] }.first { $0 != .null }
    }
}

/// Declared extensions that cannot work with the declared parameters.
extension Checks {
    /// Each of these has a library of the same name, and refuses to work unless that is preloaded.
    private static let needPreloading: Set = [
        "citus", "pg_cron", "pg_squeeze", "pg_stat_kcache", "pg_stat_statements", "pg_tle",
        "pg_wait_sampling", "pgaudit", "pglogical", "timescaledb",
    ]

    /// The names in SQL of extensions whose projects or packages are known by another name.
    private static let namesInSQL = [
        "pgvector": "vector", "pg_vector": "vector", "pgvectorscale": "vectorscale",
        "timescale": "timescaledb", "uuid_ossp": "uuid-ossp",
    ]

    mutating func extensions() {
        let (loaded, cron) = (desired.postgres.preloadedLibraries, desired.postgres.cronDatabase)
        let parameters = root["postgres"]["spiloConfiguration"]["postgresql"]["parameters"]
        let list = parameters["shared_preload_libraries"]
        if list.text?.split(separator: ",").contains(where: { $0.split(separator: " ").count > 1 })
            == true
        {
            warn(
                list.mark,
                "shared_preload_libraries has names that are separated only by spaces, so PostgreSQL would not start",
                hint: "put commas between the names")
        }
        let dropped = Spilo.preloadedLibraries.filter { !loaded.contains($0) }
        if !dropped.isEmpty, list.isPresent {
            warn(
                list.mark,
                "shared_preload_libraries replaces Spilo's list, so these libraries are not loaded: "
                    + dropped.joined(separator: ", "),
                hint: "add them to the list, because Spilo's own setup uses some of them")
        }
        for (database, view) in root["postgres"]["databases"].entries {
            for item in view["extensions"].items {
                guard let name = item.text else { continue }
                if let meant = Self.namesInSQL[name] {
                    warn(
                        item.mark, "\(name) is not the extension's name in SQL",
                        hint: "write \(meant) instead")
                } else if name == "pg_cron", database != cron {
                    warn(
                        item.mark, "pg_cron can be created only in the database \(cron.shown)",
                        hint:
                            "remove it from the list, or the plan is blocked; run jobs in other databases with cron.schedule_in_database"
                    )
                } else if Self.needPreloading.contains(name), !loaded.contains(name) {
                    warn(
                        item.mark, "the extension \(name) does not work unless it is preloaded",
                        hint: "add it to shared_preload_libraries (docs/setup/extensions.md)")
                }
            }
        }
    }
}

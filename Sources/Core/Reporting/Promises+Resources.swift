/// The checks of `verify` that apply to every cluster, and that a concern of some kind decides. Each check names the
/// readings in which such a concern would have shown, and passes only if all of them are known.
extension Look {
    var resourceChecks: [Promise] {
        let etcdSpace =
            topology.desired.hasClosedEtcd
            ? []
            : [
                promise(
                    code: .checkEtcdSpace, "etcd has free space", without: [.etcdSpace],
                    etcdAnswers.map { _ in "no member is near its quota" })
            ]
        return [
            promise(
                code: .checkDiskSpace, "disks have free space", without: [.disk], leastDiskSpace),
            archiving,
        ] + etcdSpace + [
            promise(
                code: .checkClocks, "the servers' clocks agree", without: [.clock], from: .warning,
                everyServer("clock", \.clock).map { _ in "within \(Observed.clockTolerance) seconds"
                }),
            promise(
                code: .checkLeaderStable, "the leader is stable", without: [.lead],
                observed.recentMoves == nil
                    ? .unreachable("Patroni's history could not be read")
                    : .known("fewer than 6 changes in 3 hours")),
            dataVolumes,
            promise(
                code: .checkDataCorruption, "no data is corrupted", without: [.damage],
                from: .warning,
                memberStatistics.map { all in
                    "no corruption was reported"
                        + (all.contains { $0.hasChecksums == false }
                            ? ", but without data checksums PostgreSQL detects little" : "")
                }),
            logins,
            promise(
                code: .checkCrashes, "no process was killed", without: [.crash],
                servers.flatMap { _ in memberStatistics }.map { _ in "no recent crashes" }),
            promise(
                code: .checkErrors, "no error continues", without: [.error], from: .warning,
                memberStatistics.map { _ in "none found in the logs or the configuration" }),
            promise(
                code: .checkConnections, "connections are available", without: [.connections],
                memberStatistics.map { _ in "less than 90% are in use" }),
            promise(
                code: .checkWraparound, "enough transaction IDs are left", without: [.wraparound],
                leaderStatistics.map { _ in "far from wraparound" }),
            promise(
                code: .checkLongTransactions, "no long-running transaction is open",
                without: [.transaction, .prepared], leaderStatistics.map { _ in "none found" }),
            promise(
                code: .checkReplicationSlots, "no replication slot retains old WAL",
                without: [.slot], memberStatistics.map { _ in "none found" }),
        ]
    }

    /// A cluster that is not meant to archive its WAL has to say that it needs no backups.
    private var archiving: Promise {
        let desired = topology.desired
        let isExpected = desired.hasBackups || desired.spiloArchive != nil
        if desired.undecided.contains(.backups)
            || !isExpected && leaderStatistics.value?.archives != true
        {
            return promise(
                code: .checkBackupRecent, "backups are declared or declined", without: [.backup],
                from: .warning, .known("the manifest declines them"))
        }
        return promise(
            code: .checkWalArchiving, "WAL archiving keeps up", without: [.archive],
            leaderStatistics.flatMap {
                $0.archives != false ? .known("no backlog") : .unreachable("WAL is not archived")
            })
    }

    private var leastDiskSpace: Reading<String> {
        everyServer("disk space") { DiskRoom.all(on: $0).map(\.free).min() }.map { free in
            let least = zip(free, topology.desired.nodes).min { $0.0 < $1.0 }
            return least.map { "\($0.rounded) free on \($1.name)" } ?? ""
        }
    }

    /// Covers every container with data: PostgreSQL, etcd and Supabase's uploads.
    private var dataVolumes: Promise {
        let desired = topology.desired
        let etcd = desired.etcd.members.filter {
            observed.container($0.address)?.strayData(as: .etcd($0.name)).isEmpty == false
        }.map(\.address)
        let uploads = desired.services.flatMap { service in
            service.nodes.map { ContainerAddress(service.name, on: $0) }
        }.filter { observed.container($0)?.hasUploadsInside == true }
        let members: [(ContainerAddress, ContainerRole)] =
            topology.members.map { ($0.address, .postgres($0.name)) }
            + desired.etcd.members.map { ($0.address, .etcd($0.name)) }
        let gap = members.lazy.compactMap { address, role in
            observed.container(address)?.hasCompleteInventory(as: role).reason.map {
                "the data directories of \(address) are unknown: \($0)"
            }
        }.first
        let check = promise(
            code: .checkDataVolumes, "all data is in volumes", without: [.data],
            servers.flatMap { _ in
                gap.map { .unreachable($0) } ?? .known("no data is stored inside a container")
            })
        guard check.verdict != .broken, !(etcd + uploads).isEmpty else { return check }
        return Promise(
            code: check.code, check.name, .broken,
            "the data of \((etcd + uploads).map(\.description).abridged) is inside the container",
            remedy: "move the data into a volume. Until then, do not run docker compose up or down")
    }

    private var logins: Promise {
        // The primary site checks the declared roles.
        let declared = topology.desired.postgres.catalog.roles.filter {
            $1.mayLogIn == true && !topology.desired.isStandbySite
        }
        let catalog = declared.isEmpty ? .known(ObservedCatalog()) : observed.catalog
        let check = promise(
            code: .checkLogins, "declared roles can log in", without: [.login],
            leaderStatistics.flatMap { _ in catalog }.flatMap { _ in
                plan.concerns.contains { $0.code == .databaseClosed }
                    ? .unreachable("their database refuses connections")
                    : .known("no password was changed or has expired")
            })
        let faults = declared.sorted { $0.key < $1.key }.compactMap { name, role -> String? in
            guard let roles = catalog.value?.roles else { return nil }
            guard let seen = roles[name] else { return "\(name) does not exist" }
            return !seen.login
                ? "\(name) has NOLOGIN"
                : seen.connections == 0 && role.connections != 0
                    ? "\(name) has a connection limit of 0" : nil
        }
        guard check.verdict != .broken, !faults.isEmpty else { return check }
        return Promise(
            code: check.code, check.name, .broken, faults.abridged, remedy: "matriarch apply"
        ).operational(
            if: declared.contains { name, role in
                // A role that does not exist yet is a pending change.
                catalog.value?.roles[name].map {
                    !$0.login || $0.connections == 0 && role.connections != 0
                } == true
            })
    }
}

/// The evidence for checks.
extension Look {
    /// Every server of the manifest.
    var servers: Reading<[ObservedNode]> {
        Reading(all: topology.desired.nodes.map { server(named: $0.name) })
    }

    var leaderStatistics: Reading<PostgresActivity> {
        health.leader.map(statistics) ?? .unreachable("no leader could be queried")
    }

    private var memberStatistics: Reading<[PostgresActivity]> {
        Reading(all: topology.members.map { statistics(of: $0.name) })
    }

    private var etcdAnswers: Reading<[ObservedEtcd]> {
        let declared = topology.desired.etcd.members.map(\.name)
        let names = declared.isEmpty ? observed.etcd.keys.sorted() : declared
        guard !names.isEmpty else { return .unreachable("etcd could not be queried") }
        return Reading(
            all: names.map { name in
                observed.etcd[name]?.value.map { .known($0) }
                    ?? .unreachable("\(name) could not be queried")
            })
    }

    private func statistics(of member: MemberName) -> Reading<PostgresActivity> {
        observed.statistics(of: member).value.map { .known($0) }
            ?? .unreachable("PostgreSQL on \(member) could not be queried")
    }

    private func server(named name: NodeName) -> Reading<ObservedNode> {
        observed.nodes[name]?.value.map { .known($0) }
            ?? .unreachable("\(name) could not be checked")
    }

    private func everyServer<Value>(_ what: String, _ value: (ObservedNode) -> Value?)
        -> Reading<[Value]>
    {
        Reading(
            all: topology.desired.nodes.map { node in
                server(named: node.name).flatMap {
                    value($0).map { .known($0) }
                        ?? .unreachable("\(node.name) did not report its \(what)")
                }
            })
    }
}

@testable import Core

extension Scenario {
    private static let haproxy = ContainerAddress("haproxy", on: "hil-1")
    private static let lag = ByteCount.mebibytes(1)

    private static let sorting = Collation.Order(
        ContainerSpec(
            service: "postgres-1", node: "hil-1", role: .postgres("postgres-1"), image: image))

    private static let chosen = Goal.ChosenData(
        timeline: 1, end: 0x901_48A0, newest: 2, isCopied: true)

    static let everyAction: [Action] = [
        .files(.prepare, on: "hil-1"), .files(.keepAside, ["compose.yaml"], on: "hil-1"),
        .files(.write, ["compose.yaml"], on: "hil-1"), .pull(image, on: "hil-1"),
        .files(.remove, ["env/rest.env"], on: "hil-1"),
        .etcd(.addLearner, "etcd-1"), .etcd(.promote, "etcd-1"), .etcd(.remove, "etcd-1"),
        .task(SaveEtcd(member: "etcd-1")), .task(FoundEtcd(member: "etcd-1")),
        .task(CheckOldKeys(member: "etcd-1")),
        .task(ShrinkEtcd(act: .compact, member: "etcd-1")),
        .task(ShrinkEtcd(act: .defragment, member: "etcd-1")),
        .task(ShrinkEtcd(act: .disarm, member: "etcd-1")),
        .task(MoveEtcdLead(member: "etcd-1")), .task(CloseEtcd(member: "etcd-1")),
        .task(ListEtcdAnew(member: "etcd-1", url: "https://10.0.0.1:2380")),
        .task(
            GiveCertificates(
                verb: .issue, node: "hil-1", authority: "ed361a12",
                terms: CertificateTerms(names: ["db.shop.example"], lifetime: .days(90)),
                isRenewal: true)),
        .task(LoadFirewall(node: "hil-1")),
        .task(
            RemoveContainer(
                address: ContainerAddress("etcd-1", on: "hil-1"), id: "c", grace: 10,
                deletesAnonymousVolumes: false)),
        .task(RemoveRemnant(kind: .volume, node: "hil-1", names: ["crm_etcd-1"])),
        .task(
            GiveRoles(
                changes: [RoleChange("web", .init(), seen: nil, mark: nil)].compactMap(\.self))),
        .task(GiveDatabase(name: "shop", isNew: true)), .task(DropDatabase(name: "shop")),
        .task(DropRole(name: "web", defaultsIn: [])), .task(LetGo(roles: ["web"], databases: [])),
        .task(DropPartRole(role: Pooler.role, nodes: ["hil-1"])),
        .task(SetUpServer(node: "hil-1", need: ServerSetup().needs[0], setup: ServerSetup())),
        .task(BeginMaintenance(node: "hil-1")), .task(ForgetLeaders()),
        .task(SetDataAside(member: "postgres-1")),
        .task(
            DropRollbackSlot(
                member: "postgres-2",
                request: MigrationRequest(
                    Migration(source: "old"), in: topology.desired, secrets: Secrets()))),
        .task(RecordMigration(record: MigrationRecord(database: "shop"), node: "hil-1")),
        .task(
            MigrationStep(
                verb: .cutover,
                request: MigrationRequest(
                    Migration(source: "old"), in: topology.desired, secrets: Secrets()))),
        .task(UpgradeLeader(step: .prepare, version: 18)),
        .task(UpgradeLeader(step: .cutover, version: 18)),
        .task(UpgradeLeader(step: .analyze, version: 18)),
        .task(UpgradeLeader(step: .extensions, version: 18)),
        .task(RecloneReplica(member: "postgres-2")), .task(SelectPrograms(member: "postgres-2")),
        .task(RecordRestore(node: "hil-1")),
        .task(
            RecordKeptData(
                record: KeptData(
                    cluster: "shop", members: [.init(name: "etcd-1", data: "etcd-1")], usesTLS: true
                ), node: "hil-1")),
        .task(RecordUpgrade(record: UpgradeRecord(from: 17, to: 18), node: "hil-1")),
        .task(BringBackData(member: "postgres-2", version: 17)),
        .task(OwnTimeline(member: "postgres-1", data: chosen, verb: .begin)),
        .task(OwnTimeline(member: "postgres-1", data: chosen, verb: .check)),
        .task(ChangeSite(verb: .switchOver(leader: "postgres-1"), site: "east")),
        .task(DeclareStandby()),
        .task(FenceMember(site: "east", member: "postgres-1", node: "hil-1")),
        .task(RenewSlot(member: "postgres-2")), .task(KillLeader(member: "postgres-1")),
        .task(
            ReconnectContainer(
                address: ContainerAddress("etcd-1", on: "hil-1"), aliases: ["etcd-1"])),
        .task(ChangePasswords(users: [.superuser])), .task(ForgetDatabase(node: "hil-1")),
        .container(
            .remove(id: nil, deletingVolume: "etcd-1"), ContainerAddress("etcd-1", on: "hil-1"),
            .etcd("etcd-1")),
        .container(
            .remove(id: "c", deletingVolume: "etcd-1"), ContainerAddress("etcd-1", on: "hil-1"),
            .etcd("etcd-1")),
        Scenario.member(.create, "postgres-1"),
        Scenario.member(.recreate, "postgres-1"),
        Scenario.member(.start, "postgres-1"), Scenario.member(.restart, "postgres-1"),
        .patroni(.reinitialize("postgres-1")),
        .patroni(.restart("postgres-1")), .patroni(.restartNow("postgres-1")),
        .patroni(.switchover(from: "postgres-1", to: "postgres-2")),
        Scenario.member(.remove(id: "c", deletingVolume: nil), "postgres-1"),
        Scenario.member(.remove(id: "c", deletingVolume: "v"), "postgres-2"),
        .patroni(.configure(.object(["ttl": .int(30), "x": .null]))),
        .task(PrepareDatabase()), .task(Checkpoint(member: "postgres-1")),
        .task(CheckImage(image: sorting, node: "hil-1", member: "postgres-1", upgrade: 18)),
        .task(CheckDatabases(member: "postgres-1")),
        .task(CopyImage(image: image, source: "hil-2", node: "hil-1", id: "0123")),
        .task(UpdateImage(image: image.updated(on: "2027-01-05"), base: image, node: "hil-1")),
        .task(SetAPIDefaults(database: "shop", exposesNewTables: false)),
        .task(CheckStore(member: "postgres-1")),
        .task(SaveLogins(member: "postgres-1")),
        .task(MakeBackup()), .task(BackUpWithNewKey()),
        .task(UseOtherSecrets(changes: [SettingChange(key: "tls.ca")])),
        .task(RestoreData(member: "postgres-1", to: .latest)),
        .task(BringBackData(member: "postgres-2")),
        .task(CheckRestore(restore: RestoreData(member: "postgres-1", to: .latest))),
        .container(.limit, ContainerAddress(HAProxy.service, on: "hil-1"), .component),
        .container(.reload(), ContainerAddress(HAProxy.service, on: "hil-1"), .component),
        .container(.create, haproxy, .service), .container(.recreate, haproxy, .service),
        .container(.stop, haproxy, .service),
        .container(.start, haproxy, .service), .container(.restart, haproxy, .service),
        .container(.remove(id: "c"), haproxy, .service),
        .task(CheckParameters(member: "postgres-1")), .task(CheckParameters()),
    ]

    static let everyGuard: [Guard] = [
        .clusterSettled, .settledOrDown, .notLeading("postgres-1"),
        .othersStreaming(besides: "postgres-1", maxLag: lag),
        .othersElsewhereStreaming("hil-1", maxLag: lag),
        .switchoverPossible(from: "postgres-1", to: "postgres-2", maxLag: lag),
        .switchoverPossible(
            from: "postgres-1", to: "postgres-2", maxLag: lag, isOptional: true),
        .switchoverPossible(
            from: "postgres-1", to: "postgres-2", maxLag: lag, alternatives: ["postgres-3"]),
        .etcdHealthy(besides: ["etcd-1"]), .etcdForgot("etcd-1"),
        .etcdLosesNothing("etcd-1"), .nothingBootstrapped,
        .stillBroken("postgres-1"),
        .brokenOrOthersStreaming("postgres-1", maxLag: lag),
        .canBeSpared("postgres-1", maxLag: lag),
        .outOfTouch("postgres-1"), .restartPending("postgres-1"), .containerIs(haproxy, id: "c"),
        .containerDown(haproxy), .nothingUnderWay(haproxy),
        .containerMissing(haproxy), .leaderReplaceable("postgres-1", acceptsLoss: false),
        .healthyCopy(besides: "postgres-1"), .canCopyLeader("postgres-1"),
        .keepsData(haproxy, next: nil, acceptsLoss: false),
        .losesOnly("postgres-1", ["crm.public.cache"]),
        .keepsNewestData("postgres-1"),
    ]

    static let everyCondition: [Condition] = [
        .commandSucceeded, .imagePresent("hil-1", image), .containerHealthy(haproxy),
        .containerStopped(haproxy), .leadsFirst("postgres-1"), .memberServes("postgres-1"),
        .someoneLeads, .followsOtherSite, .leaderReplaced("postgres-1"), .leaderRuns(version: 18),
        .containerAbsent(haproxy, id: "c"), .etcdMemberHealthy("etcd-1", isLearner: true),
        .etcdMemberAbsent("etcd-1"), .leads("postgres-1"), .streaming("postgres-1", maxLag: lag),
        .memberHealthy("postgres-1", maxLag: lag), .noPendingRestart("postgres-1", maxLag: lag),
        .restarted("postgres-1", since: "2026-11-23 06:48:17+00:00", maxLag: lag),
        .configurationHolds(.object(["ttl": .int(30)])), .memberForgotten("postgres-1"),
        .componentWorks(haproxy),
    ]

    static let everyCause: [Cause] = [
        .setting("backups.retention", from: "14 days", to: "7 days", files: ["backups/store.env"]),
        .field(
            "web.connections", from: .placeholder(.unlimited), to: "5", label: "web.connectionLimit"
        ),
        .missing("no image on \(NodeName("hil-1"))"),
        imageChange, .missing("no container"), .broken("exited (137)"), .topology("leads"),
        .leftManifest, .changedDefault(["fence"]),
    ]

    /// A plan that is no plan, with each term in it once.
    static let everything: Plan = {
        let steps = everyAction.enumerated().map { index, action in
            Step(
                id: StepID("step:\(index)"), action: action, causes: everyCause,
                after: index == 0 ? [] : [StepID("step:\(index - 1)")], guards: everyGuard,
                done: everyCondition[index % everyCondition.count], limit: .milliseconds(1500),
                disruption: Disruption.allCases[index % Disruption.allCases.count],
                hazards: Set(Hazard.allCases),
                contents: ["compose.yaml": "3f1c"],
                holds: [Hold("clients wait", on: "hil-1", take: "pause", release: "resume")])
        }
        return Plan(
            cluster: "shop", steps: steps,
            blockers: [Blocker(object: "a", seen: "b", expected: "c", remedy: "d")],
            notes: [
                .adopted(haproxy),
                .undeclared(object: "configuration", what: "ttl"), .advice(nil, "pin the members"),
                .waiting(object: "postgres-2", reason: "its data is being cloned"),
                .withoutSecrets(notCompared: [haproxy]),
                .notCompared(
                    NotCompared(
                        object: "the firewall", reason: "it was not observed", hasFailed: false)),
                .leftForLater(["switch over to postgres-2"]),
                .didNotHelp(object: "haproxy on hil-1", what: "memory (not set) → 1GiB"),
            ],
            concerns: Concern.Kind.allCases.map {
                Concern(
                    code: .noLeader, $0, .critical, .server("hil-1"), "something",
                    remedy: "do something")
            })
    }()
}

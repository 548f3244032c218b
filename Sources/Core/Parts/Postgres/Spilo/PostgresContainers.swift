extension ContainerBuilder {
    /// One Spilo container a member.
    mutating func addMembers() {
        let own = desired.etcd.members.map {
            EtcdAddress(of: $0, in: desired, node: nodes[$0.node]).client
        }
        let endpoints = (own + desired.etcd.endpoints).map { "'\($0.authority)'" }
            .joined(separator: ",")
        for member in topology.members { add(postgres(member, etcd: endpoints)) }
    }

    private mutating func postgres(_ member: PlacedMember, etcd: String) -> ContainerSpec {
        let postgres = desired.postgres
        let service = member.name.service
        let image = member.pin?.image ?? postgres.image
        var environment = defaults(image: image)
        let declared = postgres.environment(of: member.pin)
        environment.merge(resolve(declared, for: service.rawValue, on: member.node)) { $1 }
        let takesPlain = topology.exposures[member.address]?.takesPlain == true
        SpiloSwitches.translate(&environment, takesPlain: takesPlain)
        // As it runs, until the change is accepted.
        if takesPlain, desired.tls?.isRequired == true {
            environment[PlainConnections.variable] = DeclaredText("true")
        }
        environment.merge([
            Spilo.variables.scope: DeclaredText(desired.name.rawValue),
            Spilo.variables.etcdHosts: DeclaredText(etcd),
            Spilo.variables.configuration: spiloConfiguration(of: member, environment),
            Spilo.variables.superuser: DeclaredText("postgres"),
            Spilo.variables.replicationUser: DeclaredText(postgres.replicationUser),
            Spilo.variables.superuserPassword: password(
                postgres.superuserSecret, for: "the superuser"),
            Spilo.variables.replicationPassword: password(
                postgres.replicationSecret, for: "replication"),
        ]) { $1 }
        var resources = postgres.resources(of: member.pin)
        resources.sharedMemory = resources.sharedMemory ?? SharedMemoryBudget.standard
        let kept = topology.kept[service] ?? FixedAtCreation()
        var data = [
            VolumeMount(source: topology.dataSource(of: service), target: Spilo.paths.volume)
        ]
        if kept.hasLogVolume {
            data.append(
                VolumeMount(
                    source: .volume(FixedAtCreation.logVolume(service)),
                    target: Spilo.paths.walVolume))
        }
        if topology.mountsFence { data += Fence.mounts }
        var spec = ContainerSpec(
            service: service, node: member.node, role: .postgres(member.name), image: image,
            hostname: member.name.rawValue, environment: environment,
            mounts: data + postgres.volumes, folders: kept.folders,
            labels: topology.memberParameters[member.name]?.labels ?? [:],
            health: patroniHealth, resources: resources,
            // Postgres may need minutes to end its sessions and write its last checkpoint.
            stopGracePeriod: .seconds(300), chosen: chosen(for: member),
            serviceInCompose: member.pin?.service)
        if !topology.omitsMemberSysctls { spec.options.sysctls = FailoverDefaults.sysctls }
        return spec
    }

    /// Everything that the manifest does not say of this member.
    private func chosen(for member: PlacedMember) -> Set<ContainerField> {
        let postgres = desired.postgres
        var fields: Set<ContainerField> = [
            .healthcheck, .stopGracePeriod, .command, .hostname, .label(MemberParameters.label),
            .environment(Spilo.variables.superuser),
            .environment(Spilo.variables.replicationUser),
        ]
        if (member.pin?.resources ?? postgres.resources).sharedMemory == nil {
            fields.insert(.sharedMemory)
        }
        if postgres.fence == nil { fields.insert(.fence) }
        // That it is the same etcd, `IdentityStage` sees to.
        if desired.etcd.isOfOthers { fields.insert(.environment(Spilo.variables.etcdHosts)) }
        let declared = postgres.environment(of: member.pin)
        for key in [Spilo.variables.provider, PlainConnections.variable, Spilo.variables.version]
        where declared[key] == nil { fields.insert(.environment(key)) }
        if topology.tags(of: member.name).isEmpty, postgres.spiloConfiguration == .object([:]) {
            fields.insert(.environment(Spilo.variables.configuration))
        }
        return fields
    }

    /// For people who read `docker compose ps`; Matriarch itself asks Patroni. `/liveness` and not
    /// `/health`: a replica that clones for an hour is not ill, and some restart what is "unhealthy".
    private var patroniHealth: HealthCheck {
        let patroni = Endpoint("127.0.0.1", ContainerPort.patroni, scheme: desired.scheme)
        return HealthCheck(
            test: ["CMD"] + Probe.direct + ["curl", "-fsS", "-o", "/dev/null"]
                + (desired.tls == nil ? [] : TLS.curlOptions) + [patroni.url + "/liveness"],
            interval: .seconds(15), timeout: .seconds(5), retries: 3, startPeriod: .seconds(60))
    }

    /// What a manifest may override.
    private func defaults(image: ImageReference) -> [String: DeclaredText] {
        var environment = [
            Spilo.variables.provider: DeclaredText("local"),
            // The project's services connect without TLS, inside docker's network.
            PlainConnections.variable: DeclaredText("true"),
        ]
        // Others may have no such variable.
        if let version = desired.postgres.version {
            // Existing data takes precedence in Spilo, so members get this value before an upgrade.
            environment[Spilo.variables.version] = DeclaredText(String(version))
        } else if let newest = Spilo.image(image).newestVersion {
            let version =
                topology.majorVersion ?? Spilo.image(desired.postgres.image).newestVersion ?? newest
            environment[Spilo.variables.version] = DeclaredText(String(version))
        }
        return environment
    }

    /// What Spilo gives to initdb: a list of ours takes the place of its own.
    private static func initialization(_ environment: [String: DeclaredText]) -> [JSONValue] {
        var locale = "en_US"
        if case .known(let text)? = environment["INITDB_LOCALE"] { locale = text.reveal() }
        return [
            .object(["encoding": .string("UTF8")]), .object(["locale": .string(locale + ".UTF-8")]),
            .string("data-checksums"),
        ]
    }

    /// Local settings only: Patroni's dynamic configuration is patched, never bootstrapped, so that
    /// editing it recreates no container.
    private mutating func spiloConfiguration(
        of member: PlacedMember, _ environment: [String: DeclaredText]
    ) -> DeclaredText {
        let address = AdvertisedAddress(of: member, in: desired, node: nodes[member.node])
        var restAPI: [String: JSONValue] = ["connect_address": .string(address.patroniEndpoint)]
        var isWithheld = false
        let kept = topology.kept[member.name.service] ?? FixedAtCreation()
        if topology.exposures[member.address]?.isWithoutPassword != true {
            var login: [String: JSONValue] = ["username": .string("patroni")]
            switch password(Postgres.patroniSecret, for: "Patroni's REST API") {
            case .known(let text): login["password"] = .string(text.reveal())
            case .masked, .withheld: isWithheld = true
            }
            restAPI["authentication"] = .object(login)
        }
        var postgres = Spilo.localSettings
        // A local setting would override the declared one.
        if desired.postgres.configuration["postgresql"]?["before_stop"] != nil {
            postgres["before_stop"] = nil
        }
        var fields: [String: JSONValue] = ["restapi": .object(restAPI)]
        if !desired.postgres.hasOwnWatchdog { fields["watchdog"] = Fence.watchdog }
        if kept.hasLogVolume {
            let place = JSONValue.object(["waldir": .string(Spilo.paths.walVolume + "/pg_wal")])
            postgres["basebackup"] = .array([.object(["checkpoint": .string("fast")]), place])
            fields["bootstrap"] = .object([
                "initdb": .array(Self.initialization(environment) + [place])
            ])
        }
        postgres["connect_address"] = .string(address.postgresEndpoint)
        if let parameters = topology.memberParameters[member.name]?.values {
            postgres["parameters"] = .object(parameters.mapValues { .string($0) })
        }
        postgres["pg_hba"] = accessRules(of: member, environment).map {
            .array($0.map { .string($0) })
        }
        fields["postgresql"] = .object(postgres)
        let tags = topology.tags(of: member.name)
        if !tags.isEmpty { fields["tags"] = .object(tags) }
        let settings = JSONValue.object(fields).merged(with: desired.postgres.spiloConfiguration)
        let text = settings.canonicalText
        let masked = PatroniLogin.masked(settings)
        let shown = masked?.canonicalText ?? text
        if isWithheld { return .masked(shown) }
        return .known(
            masked == nil
                ? ResolvedText(text) : ResolvedText(sensitive: Secret(text), shown: shown))
    }
}

extension Spilo {
    /// What Matriarch adds to the section `postgresql` of each member's local configuration. Spilo's own way to clone
    /// a leader waits for a spread checkpoint, and then for the WAL archive, without end if archiving fails.
    static let localSettings: [String: JSONValue] = [
        "before_stop": .string(LogicalConsumers.hook),
        "create_replica_method": .array([.string("basebackup")]),
        "basebackup": .array([.object(["checkpoint": .string("fast")])]),
    ]
}

extension JSONValue {
    /// As Spilo merges: objects deep, everything else, lists too, replaced whole.
    func merged(with other: JSONValue) -> JSONValue {
        guard case .object(let fields) = self, case .object(let others) = other else {
            return other
        }
        return .object(fields.merging(others) { $0.merged(with: $1) })
    }

    /// What has to be merged into another value to have this; `nil`: nothing.
    func additions(to base: JSONValue?) -> JSONValue? {
        guard let base, self != base else { return base == nil ? self : nil }
        guard case .object(let fields) = self, case .object(let others) = base else { return self }
        let added = fields.reduce(into: [String: JSONValue]()) {
            $0[$1.key] = $1.value.additions(to: others[$1.key])
        }
        return added.isEmpty ? nil : .object(added)
    }
}

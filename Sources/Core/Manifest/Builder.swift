import LibYAML

/// Reads a cluster off a tree. What does not fit its shape gets a placeholder: such a cluster is
/// checked for its meaning as far as it goes, and never handed out.
struct Builder {
    let root: View
    let kinds: [any DeclaredPart.Type]
    /// What the manifest of the other site declares.
    var otherSite: Desired?

    /// The name that the sites of a cluster share, or else its own.
    var identity: String {
        root["sites"]["identity"].text ?? root["name"].text ?? ""
    }

    func desired() -> Desired {
        let name = root["name"].text ?? ""
        var project = Project(
            name: root["project"]["name"].text ?? identity,
            directory: root["project"]["directory"].text ?? Project.usualDirectory(identity),
            isDeclared: root["project"]["name"].text != nil,
            hasDeclaredDirectory: root["project"]["directory"].text != nil)
        let network = root["project"]["network"].text
        if network != project.network { project.givenNetwork = network }
        let components = components()
        var desired = Desired(
            name: ClusterName(name), project: project,
            nodes: root["nodes"].entries.map { node($0.key, $0.view) },
            secrets: secrets(of: components),
            etcd: etcd(root["etcd"]), postgres: postgres(root["postgres"]), components: components,
            services: supabase() + services(), rollout: rollout(root["rollout"]),
            secretsFile: root["secretsFile"].text, dnsName: root["dnsName"].text)
        desired.sharedSecrets = Set(
            root["secrets"].entries.filter { $0.view["shared"].bool == true }.map {
                SecretName($0.key)
            })
        desired.otherSite = otherSite
        desired.consent = ManifestConsent(root["accept"])
        desired.undecided = Safeguard.undecided(in: root, desired)
        desired.exposesNewTables = root["supabase"]["exposeNewTables"].bool == true
        for part in components.all {
            for component in part.components(in: desired) { desired.components.add(component) }
        }
        desired.adaptPartsToNetwork()
        let synchronous = root["postgres"]["synchronous"]
        desired.addFailoverDefaults(isSynchronous: synchronous.isMapping ? true : synchronous.bool)
        for part in desired.components.all { part.add(to: &desired.postgres) }
        return desired
    }

    private func node(_ name: String, _ view: View) -> Node {
        let ssh = view["ssh"]
        return Node(
            name: NodeName(name), address: view["address"].text ?? "",
            privateAddress: view["privateAddress"].text,
            ssh: SSHSettings(
                user: ssh["user"].text, port: ssh["port"].port, identities: ssh["identity"].texts,
                knownHosts: ssh["knownHosts"].text, fingerprint: ssh["fingerprint"].text,
                jump: ssh["jump"].text, sudo: ssh["sudo"].bool ?? SSHSettings().sudo,
                connectTimeout: ssh["connectTimeout"].duration ?? SSHSettings().connectTimeout),
            zone: view["zone"].text)
    }

    private func secrets(of components: Components) -> [SecretName: SecretSource] {
        var sources: [SecretName: SecretSource] = [:]
        for (name, view) in root["secrets"].entries {
            let source: SecretSource =
                if let variable = view["env"].text {
                    .environment(variable)
                } else if let file = view["file"].text {
                    .file(file)
                } else {
                    .command(view["command"].texts)
                }
            sources[SecretName(name)] = source
        }
        for (name, path) in components.all.flatMap({ $0.publicFiles }) {
            sources[name] = .file(path)
        }
        return sources
    }

    private func etcd(_ view: View) -> Etcd {
        let members = view["members"].entries.map { name, member in
            EtcdMember(
                name: EtcdName(name), node: NodeName(member["node"].text ?? ""),
                clientPort: member["ports"]["client"].port ?? ContainerPort.etcdClient,
                peerPort: member["ports"]["peer"].port ?? ContainerPort.etcdPeer,
                service: member["service"].text.map { ServiceName($0) })
        }
        return Etcd(
            image: view.image, members: members, dataPath: view["dataPath"].text,
            environment: view.environment, resources: view.resources,
            endpoints: view["endpoints"].texts.compactMap { Endpoint(written: $0) })
    }

    private func components() -> Components {
        var components = Components(kinds: kinds)
        for kind in kinds where root[kind.service.rawValue].isMapping {
            components.add(kind.init(root[kind.service.rawValue]))
        }
        return components
    }

    private func rollout(_ view: View) -> Rollout {
        Rollout(
            maxLag: view["maxLag"].bytes ?? Rollout().maxLag,
            stepTimeout: view["stepTimeout"].duration ?? Rollout().stepTimeout,
            preferredLeader: view["preferredLeader"].text.map(MemberName.init),
            recovery: view["failover"].text.flatMap(Recovery.init),
            preferredZone: view["preferredZone"].text)
    }
}

/// What many blocks have.
extension View {
    var image: ImageReference { ImageReference(self["image"].text ?? "") }

    var environment: [String: Template] {
        var values: [String: Template] = [:]
        for (name, value) in self["environment"].entries {
            if let secret = value["secret"].text {
                values[name] = Template([.secret(SecretName(secret))])
            } else if let text = value.text, case .success(let template) = Template.read(text) {
                values[name] = template
            }
        }
        return values
    }

    var resources: Resources {
        let limits = self["resources"]
        return Resources(
            memory: limits["memory"].bytes, cpus: limits["cpus"].number,
            sharedMemory: limits["sharedMemory"].bytes)
    }

    var volumes: [VolumeMount] {
        self["volumes"].items.compactMap { $0.text.flatMap(VolumeMount.init(written:)) }
    }
}

/// Every key of the manifest. The decoder, the JSON Schema and the hints all read this table.
enum ManifestShape {
    /// - Parameter kinds: the components that a manifest may declare.
    static func root(_ kinds: [any DeclaredPart.Type]) -> ObjectShape {
        ObjectShape(
            keys: [
                Key(
                    "apiVersion", .words(["matriarch/v1"]), isRequired: true,
                    "The version of the manifest format."),
                Key(
                    "kind", .words(["Cluster", Inheritance.baseKind]), isRequired: true,
                    "What this document declares: a cluster, or settings for the clusters that extend it."
                ),
                Key(
                    "name", .name, isRequired: true,
                    "The name of the cluster, which is also its Patroni scope."),
                Key(
                    Inheritance.key, .text(.localPath),
                    "A base or another cluster's manifest in the same repository, whose keys this manifest inherits."
                ),
                Key(
                    "project", .object(project),
                    "The Docker Compose project, which is the same on every node."),
                Key(
                    "nodes", .map(keys: .name, values: .object(node), atLeast: 1), isRequired: true,
                    "The servers, by name."),
                Key(
                    "dnsName", .text(.dnsName),
                    "One host name for all servers that accept clients. It is added to the certificates and used in connection strings. You create the DNS records."
                ),
                Key(
                    "secretsFile", .text(.localPath),
                    "A file of NAME=value lines or a SOPS file, relative to the manifest. It provides the variables of env secrets that are not set in the environment."
                ),
                Key(
                    "secrets", .map(keys: .secretName, values: .object(secret), atLeast: 0),
                    "The source of each secret, by name. The manifest never contains the values."),
                Key(
                    "etcd", .object(etcd), isRequired: true,
                    "etcd, in which Patroni stores the cluster state and elects the leader (primary)."
                ),
                Key(
                    "postgres", .object(postgres), isRequired: true,
                    "The PostgreSQL members, managed by Patroni."),
            ]
                + kinds.map(key) + [
                    Key("supabase", .object(supabase), "The Supabase services."),
                    Key(
                        "services", .map(keys: .name, values: .object(service), atLeast: 0),
                        "Additional services in the Compose project, by name."),
                    Key(
                        "rollout", .object(rollout),
                        "Settings for rolling updates and failover."),
                    ManifestConsent.key,
                ], allowsExtensions: true
        ).withAliases()
    }

    static let project = ObjectShape(keys: [
        Key("name", .text(.projectName), "The Compose project name. Default: the cluster's name."),
        Key(
            "directory", .text(.directory),
            "The project directory on each server. Default: /opt/NAME."),
        Key(
            "network", .text(.dockerName),
            "The Docker network for all containers. It may have been created outside Matriarch. Default: the project's own network."
        ),
    ])

    static let node = ObjectShape(keys: [
        Key("address", .text(.address), isRequired: true, "The host name or IP address for SSH."),
        Key(
            "privateAddress", .text(.address),
            "The IP address that the other nodes connect to. A public address requires tls and firewall. Default: address."
        ),
        Key(
            "zone", .name,
            "The server's data center or region. Members are spread over the zones, and readers prefer their own."
        ),
        Key(
            "ssh", .object(ssh),
            "SSH settings. Omitted settings come from the OpenSSH configuration."),
    ])

    static let ssh = ObjectShape(keys: [
        Key("user", .text(.userName), "The user to log in as."),
        Key("port", .port, "The port of the SSH server."),
        Key(
            "identity", .choice([.text(.localPath), .list(of: .text(.localPath), atLeast: 1)]),
            "One or more SSH private key files. Relative paths start at the manifest's directory."),
        Key(
            "knownHosts", .text(.localPath),
            "The known_hosts file that host keys are verified against."),
        Key("fingerprint", .text(.fingerprint), "The fingerprint of the only host key to accept."),
        Key("jump", .text(.jump), "Jump hosts, in the format of ssh's ProxyJump."),
        Key(
            "sudo", .boolean, default: SSHSettings().sudo, "Run commands through sudo -n."),
        Key(
            "connectTimeout", .duration, default: SSHSettings().connectTimeout.text,
            "The SSH connection timeout."),
    ])

    static let secret = ObjectShape(
        keys: [
            Key(
                "env", .text(.secretVariable),
                "The variable that holds the value, in the environment or in secretsFile."),
            Key(
                "file", .text(.localPath),
                "The file that holds the value, relative to the manifest."),
            Key(
                "command", .list(of: .text(.argument), atLeast: 1),
                "A command that prints the value. It runs without a shell."),
            Key(
                "shared", .boolean, default: false,
                "Whether this cluster is meant to use a variable, file or command that another cluster's manifest also names."
            ),
        ], exactlyOne: ["env", "file", "command"],
        insteadOfText:
            "do not put a secret's value in the manifest; write { env: NAME } and export NAME")

    static let etcd = ObjectShape(
        keys: [
            Key("image", .image, "The image of every etcd member."),
            Key(
                "members", .map(keys: .name, values: .object(etcdMember), atLeast: 1),
                "The etcd members, by name."),
            Key(
                "endpoints", .list(of: .text(.endpoint), atLeast: 1),
                "The endpoints of an external etcd cluster that you manage yourself. Excludes all other etcd keys."
            ),
            Key(
                "dataPath", .text(.disk),
                "A directory that exists on every node, usually on a dedicated disk. New members store their data there."
            ),
            Key("environment", environment, "Additional environment variables for every member."),
            Key("resources", resources, "Resource limits for every member."),
        ], exactlyOne: ["members", "endpoints"])

    static let etcdMember = ObjectShape(keys: [
        Key("node", .name, isRequired: true, "The node that the member runs on."),
        Key(
            "ports",
            .object(
                ObjectShape(keys: [
                    Key(
                        "client", .port, default: ContainerPort.etcdClient,
                        "The published port for clients."),
                    Key(
                        "peer", .port, default: ContainerPort.etcdPeer,
                        "The published port for traffic between etcd members."),
                ])), "The ports to publish on the node."),
        composeService,
    ])

    /// Of a member, as a cluster that was taken over may have one compose file for all servers.
    static let composeService = Key(
        "service", .text(.dockerName),
        "The member's Compose service name. Set it if it differs from the member's name, or if members on"
            + " other servers use the same service name.")

    private static func key(of kind: any DeclaredPart.Type) -> Key {
        let (name, shape) = (kind.service.rawValue, Shape.object(part(kind)))
        return Safeguard.allCases.contains { $0.path == [name] }
            ? Key(
                name, shape.orDeclined,
                "\(kind.summary) To do without, write \(Safeguard.declined).")
            : Key(name, shape, kind.summary)
    }

    private static func part(_ kind: any DeclaredPart.Type) -> ObjectShape {
        guard kind is any Component.Type else { return ObjectShape(keys: kind.keys) }
        return ObjectShape(
            keys: [
                Key("image", .image, isRequired: true, "The \(kind.title) image."),
                Key(
                    "nodes", .list(of: .name, atLeast: 1), isRequired: true,
                    "The nodes that \(kind.title) runs on."),
            ] + kind.keys + [
                Key("environment", environment, "Additional environment variables."),
                Key("resources", resources, "Resource limits for the container."),
            ])
    }

    static let rollout = ObjectShape(keys: [
        Key(
            "maxLag", .quantity, default: Rollout().maxLag,
            "The maximum replication lag at which a replica counts as healthy."),
        Key(
            "stepTimeout", .duration, default: Rollout().stepTimeout.text,
            "The timeout for each step of an apply."),
        Key(
            "preferredLeader", .name,
            "The member that should be the leader (primary) when an apply finishes."),
        Key(
            "preferredZone", .name,
            "The zone in which the leader should run. An alternative to preferredLeader."),
        Key(
            "failover", .words(Recovery.allCases.map(\.rawValue)),
            "How quickly the cluster fails over when the leader stops responding. A faster setting causes more"
                + " unnecessary failovers. Default: fast, or balanced across zones or public addresses."
        ),
    ])

    static let environment = Shape.shared(
        "environment",
        .map(
            keys: .environmentName,
            values: .choice([
                .scalar(.template),
                .object(
                    ObjectShape(keys: [
                        Key(
                            "secret", .text(.secretName), isRequired: true,
                            "The secret that holds the value.")
                    ])),
            ]), atLeast: 0))

    static let resources = Shape.shared("resources", .object(ObjectShape(keys: limits)))

    static let limits = [
        Key("memory", .quantity, "The memory limit, such as 512MiB or 2GiB."),
        Key("cpus", .positiveNumber, "The CPU limit, in cores."),
        Key("sharedMemory", .quantity, "The size of /dev/shm."),
    ]
}

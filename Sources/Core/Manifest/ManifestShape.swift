/// Every key of the manifest. The decoder, the JSON Schema and the hints all read this table.
enum ManifestShape {
    /// - Parameter kinds: the components that a manifest may declare.
    static func root(_ kinds: [any DeclaredPart.Type]) -> ObjectShape {
        ObjectShape(
            keys: [
                Key(
                    "apiVersion", .words(["matriarch/v1"]), isRequired: true,
                    "Version of this format."),
                Key("kind", .words(["Cluster"]), isRequired: true, "What this document declares."),
                Key("name", .name, isRequired: true, "The cluster's name and Patroni's scope."),
                Key("project", .object(project), "The compose project on every node."),
                Key(
                    "nodes", .map(keys: .name, values: .object(node), atLeast: 1), isRequired: true,
                    "The servers, by name."),
                Key(
                    "secrets", .map(keys: .secretName, values: .object(secret), atLeast: 0),
                    "Where secret values are found, by name. Never the values."),
                Key(
                    "etcd", .object(etcd), isRequired: true,
                    "Patroni's store of the cluster's state."),
                Key("postgres", .object(postgres), isRequired: true, "PostgreSQL under Patroni."),
            ]
                + kinds.map { Key($0.service.rawValue, .object(part($0)), $0.summary) } + [
                    Key("supabase", .object(supabase), "The Supabase services."),
                    Key(
                        "services", .map(keys: .name, values: .object(service), atLeast: 0),
                        "Other services of the compose project, by name."),
                    Key(
                        "rollout", .object(rollout),
                        "How careful a change of the running cluster is."),
                ], allowsExtensions: true)
    }

    static let project = ObjectShape(keys: [
        Key("name", .text(.projectName), "Compose's project name. Default: the cluster's name."),
        Key("directory", .text(.directory), "Where its files are. Default: /opt/NAME."),
        Key(
            "network", .text(.dockerName),
            "A network of docker's for all containers, whoever made it. Default: the project's own."
        ),
    ])

    static let node = ObjectShape(keys: [
        Key("address", .text(.address), isRequired: true, "Where SSH connects."),
        Key(
            "privateAddress", .text(.address),
            "Its IP address in a private network, where the other nodes reach it. Needed with several nodes whose addresses are public. Default: address."
        ),
        Key("ssh", .object(ssh), "Keys that are left out come from the OpenSSH configuration."),
    ])

    static let ssh = ObjectShape(keys: [
        Key("user", .text(.userName), "The user to log in as."),
        Key("port", .port, "The port of the SSH server."),
        Key(
            "identity", .choice([.text(.word), .list(of: .text(.word), atLeast: 1)]),
            "Private key file or files; relative ones are relative to the manifest."),
        Key("knownHosts", .text(.word), "File of known host keys."),
        Key("fingerprint", .text(.fingerprint), "The only host key that is accepted."),
        Key("jump", .text(.jump), "Jump hosts, written as for ssh's ProxyJump."),
        Key(
            "sudo", .boolean, default: SSHSettings().sudo, "Run commands through sudo -n."),
        Key(
            "connectTimeout", .duration, default: SSHSettings().connectTimeout.text,
            "How long connecting may take."),
    ])

    static let secret = ObjectShape(
        keys: [
            Key("env", .text(.secretVariable), "Environment variable that holds the value."),
            Key("file", .text(.word), "File that holds it; relative to the manifest."),
            Key(
                "command", .list(of: .text(.argument), atLeast: 1),
                "Command that prints it; run without a shell."),
        ], exactlyOne: ["env", "file", "command"],
        insteadOfText: "a secret's value does not belong here; write { env: NAME } and export NAME")

    static let etcd = ObjectShape(
        keys: [
            Key("image", .image, "The image of every member."),
            Key(
                "members", .map(keys: .name, values: .object(etcdMember), atLeast: 1),
                "The members, by name."),
            Key(
                "endpoints", .list(of: .text(.endpoint), atLeast: 1),
                "In place of all other keys: where an etcd answers that you keep yourself."),
            Key(
                "dataPath", .text(.disk),
                "A folder on a disk that every node has. New members keep their data there."),
            Key("environment", environment, "Further variables of every member."),
            Key("resources", resources, "Limits of every member."),
        ], exactlyOne: ["members", "endpoints"])

    static let etcdMember = ObjectShape(keys: [
        Key("node", .name, isRequired: true, "The node that it runs on."),
        Key(
            "ports",
            .object(
                ObjectShape(keys: [
                    Key(
                        "client", .port, default: ContainerPort.etcdClient,
                        "Published port for clients."),
                    Key(
                        "peer", .port, default: ContainerPort.etcdPeer,
                        "Published port for members."),
                ])), "Ports of the node."),
        composeService,
    ])

    /// Of a member, as a cluster that was taken over may have one compose file for all servers.
    static let composeService = Key(
        "service", .text(.dockerName),
        "What compose calls it, if that is not its name, or if others are called so on their"
            + " servers.")

    private static func part(_ kind: any DeclaredPart.Type) -> ObjectShape {
        guard kind is any Component.Type else { return ObjectShape(keys: kind.keys) }
        return ObjectShape(
            keys: [
                Key("image", .image, isRequired: true, "\(kind.title)'s image."),
                Key(
                    "nodes", .list(of: .name, atLeast: 1), isRequired: true,
                    "The nodes that it runs on."),
            ] + kind.keys + [
                Key("environment", environment, "Further variables."),
                Key("resources", resources, "Limits of the container."),
            ])
    }

    static let rollout = ObjectShape(keys: [
        Key(
            "maxLag", .quantity, default: Rollout().maxLag,
            "How far behind a healthy replica may be."),
        Key(
            "stepTimeout", .duration, default: Rollout().stepTimeout.text,
            "How long to wait for one step."),
        Key("preferredLeader", .name, "The member that should lead when all is done."),
        Key(
            "recovery", .words(Recovery.allCases.map(\.rawValue)),
            "How soon another member takes over from a leader that falls silent. The sooner, the more often"
                + " the lead also moves without need. Without the key, Patroni's times stay as they are."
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
        Key("memory", .quantity, "The most memory it may use, such as 512MiB or 2GiB."),
        Key("cpus", .positiveNumber, "The most processor time it may use, in cores."),
        Key("sharedMemory", .quantity, "Size of /dev/shm."),
    ]
}

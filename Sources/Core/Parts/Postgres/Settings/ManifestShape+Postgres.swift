extension ManifestShape {
    static let postgres = ObjectShape(
        keys: [
            Key("image", .image, isRequired: true, "The Spilo image of every member."),
            Key("database", .text(.databaseName), isRequired: true, "The application's database."),
            Key("replicas", .integer(0...63), isRequired: true, "Members besides the leader."),
            Key(
                "nodes", .list(of: .name, atLeast: 1),
                "The nodes that may hold members. A member on another node stops every apply. Default:"
                    + " all."),
            Key(
                "memberPrefix", .name, default: Postgres.standard.memberPrefix,
                "The first part of the names of members that are not pinned."),
            Key(
                "members", .map(keys: .name, values: .object(member), atLeast: 0),
                "Members that must not move, by name."),
            Key(
                "ports",
                .object(
                    ObjectShape(keys: [
                        Key("postgres", .port, default: Postgres.standard.firstPorts.postgres),
                        Key("patroni", .port, default: Postgres.standard.firstPorts.patroni),
                    ])), "Where the ports of members that are not pinned start."),
            Key(
                "exposePatroni", .boolean, default: Postgres.standard.exposesPatroni,
                "Let everybody who reaches the servers read Patroni's answers."),
            Key(
                "users",
                .object(
                    ObjectShape(keys: [
                        Key(
                            "superuser", .text(.secretName),
                            default: Postgres.standard.superuserSecret),
                        Key(
                            "replication", .text(.secretName),
                            default: Postgres.standard.replicationSecret),
                        Key(
                            "admin", .text(.secretName), isDeprecated: true,
                            "Not needed: Spilo's admin user cannot log in since Patroni 4."),
                    ])), "The secrets that hold the passwords of the superuser and of replication."),
            Key(
                "replicationUser", .text(.roleName), default: Postgres.standard.replicationUser,
                "As whom replicas log in. A running cluster keeps the one that it has."),
            Key("environment", environment, "Further variables of every member."),
            Key("resources", resources, "Limits of every member."),
            Key(
                "volumes", .list(of: .text(.volume), atLeast: 0),
                "Mounts of every member besides its data."),
            Key(
                "dataPath", .text(.disk),
                "A folder on a disk that every node has. New members keep their data there."),
            Key(
                "walPath", .text(.disk),
                "The same for the WAL, which needs a fast disk. Default: beside the data."),
            Key(
                "configuration", .jsonObject,
                "Patroni's dynamic configuration. null deletes a key. Keys that are not named stay as"
                    + " they are."),
            Key(
                "slots", PermanentSlots.shape,
                "Replication slots that survive a switchover, in Patroni's dynamic configuration."),
            Key(
                "spiloConfiguration", .jsonObject,
                "Local settings, merged into SPILO_CONFIGURATION. A change recreates members."),
            Key("tags", tags, "Patroni's tags of every member."),
            Key(
                "synchronous",
                .choice([
                    .boolean,
                    .object(
                        ObjectShape(keys: [
                            Key(
                                "mode", .words(["on", "quorum", "strict"]), isRequired: true,
                                "strict refuses writes without a synchronous replica."),
                            Key("nodeCount", .integer(1...63), "How many replicas. Default: 1."),
                        ])),
                ]), "Synchronous replication, in Patroni's dynamic configuration."),
            Key(
                "deleteVolumes", .boolean,
                "Delete the data of a member that is removed. Default: false, it is kept."),
        ] + Catalog.keys)

    static let member = ObjectShape(keys: [
        Key("node", .name, isRequired: true, "The node that it stays on."),
        Key(
            "ports",
            .object(
                ObjectShape(keys: [
                    Key("postgres", .port, isRequired: true, "Published port of PostgreSQL."),
                    Key("patroni", .port, isRequired: true, "Published port of Patroni."),
                ])), "Published ports. Default: the next free ones."),
        Key("image", .image, "Another image for this member, to try it."),
        Key("environment", environment, "More variables for this member."),
        Key("resources", resources, "Limits for this member, instead of those of every member."),
        Key("tags", tags, "More Patroni tags for this member."),
        composeService,
    ])

    static let tags = Shape.shared(
        "tags", .map(keys: .secretName, values: .scalar(.line), atLeast: 0))
}

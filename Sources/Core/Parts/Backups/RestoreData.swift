/// Puts the data of a moment into a member that is stopped and has none.
struct RestoreData: Action.Task {
    var member: MemberName
    var to: RecoveryTarget
    var from = BackupSource.current
    var origin: CloneOrigin?
    var backup: String?
    /// The label of the container in which a restore runs, by which `restore --undo` finds and stops it.
    static let label = "matriarch-restore"

    /// The arguments of the archive program.
    var arguments: String {
        get throws(UnquotableText) { try Backups.target(to, in: from, backup: backup) }
    }

    var json: JSONValue {
        .term(
            "database", verb: "restore", member: member,
            [
                "to": .string(to.argument), "from": from.argument.map { .string($0) },
                "origin": origin.map { .string($0.cluster.rawValue) },
                "backup": backup.map { .string($0) },
            ])
    }

    func traits(in topology: Topology) -> Traits {
        Traits(
            .change, member.service, on: topology.member(member)?.node,
            "restore \(to.argument)" + (backup.map { " from \($0)" } ?? ""))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let restore = SetDataAside.inVolumes(
            of: "\"$id\"", Self.program, "\(origin == nil ? "restore" : "clone") \(try arguments)",
            options: "--label \(Self.label) "
                + (origin.map { "-i --env-file /dev/fd/4 --env MASKING=\($0.maskingDigest)" }
                    ?? "--env-file /dev/stdin"))
        // The member's own users and passwords, which no command line may show. A clone also gets this script's input.
        let script = """
            \(origin == nil ? "" : "exec 3<&0\n")id=\(try ShellWord.quote(place.container.id))
            docker inspect -f '{{range .Config.Env}}{{println .}}{{end}}' "$id" |
              grep -E '^PG(USER|PASSWORD)_(SUPERUSER|STANDBY)=' |
              \(origin == nil ? restore : "{ exec 4<&0 <&3; \(restore)}")
            """
        let command = Command(
            "restore \(member) to \(to.argument)", preluded: script, input: origin?.input ?? .none,
            limit: MakeBackup.limit)
        return [.command(command, on: place.node)]
    }

    /// A restore goes on to its end also when nobody is connected any more. It is not done once more then.
    static let program =
        SetDataAside.restored + """
            mkdir -p "${data%/*}"
            exec 6<"${data%/*}"
            # One that nobody waits for any more goes on to its end.
            flock -n 6 || is_begun "$2" "$3" "${4:-}" && flock 6 || {
                echo "another restore is running in a container on this server: wait for it or stop it (see docker ps), then try again" >&2
                exit 75
            }
            # A finished clone that no member has started with may have been masked by another script.
            if [ "$1" = clone ] && is_unused && [ "$(cat "$notes-masking" 2>/dev/null)" != "$MASKING" ]; then
                rm -f "$notes-restored.json" "$data/global/pg_control" && rm -rf "$data"
            fi
            if is_done "$2" "$3" "${4:-}"; then
                # By the time in its name the cluster knows that its data came by this command.
                place=$(cat "$data/backup_place")
                echo "${place%%-*}-$(date -u +%Y%m%dT%H%M%SZ)" >"$data/backup_place"
                echo "$2 $3${4:+ $4}" >"$data/backup_request"
                exec cat "$notes-restored.json"
            fi

            """ + RestoredCopy.asPostgres
}

/// Asks the backup program whether object storage has everything that a restore needs.
struct CheckRestore: Action.Task, PreflightCheck {
    static let limit = Duration.seconds(1800)
    private static let summary = "check that the backups reach the target"
    var restore: RestoreData

    var json: JSONValue { .term("backup", verb: "check_restore", member: restore.member) }

    func traits(in topology: Topology) -> Traits {
        Traits(nil, restore.member.service, on: topology.member(restore.member)?.node, Self.summary)
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(restore.member)
        let (command, options) =
            restore.origin == nil
            ? ("check \(try restore.arguments)", "")
            : ("check_origin \(try restore.arguments)", "-i ")
        let script =
            try place.container.state == .running && restore.origin == nil
            ? Backups.call(command, in: place.container.id)
            : RestoredCopy.inVolumes(
                of: ShellWord.quote(place.container.id), command, options: options)
        return [
            .command(
                Command(
                    Self.summary, preluded: script, input: restore.origin?.input ?? .none,
                    limit: Self.limit), on: place.node)
        ]
    }
}

/// Fails where the user `postgres` of an image could not read the files that only members may read: their TLS
/// keys and the settings of backups. Spilo leaves that user's ID to the package manager. With backups, it also
/// fails for an image without WAL-G, whose replicas would work until one of them has to archive.
struct CheckImageUser: Action.Task, PreflightCheck {
    var image: ImageReference
    /// A server that has the image.
    var node: NodeName
    private var summary: String { "check the postgres user ID in \(image)" }

    var json: JSONValue {
        .term("database", verb: "check_user", node: node, ["image": .string(image.text)])
    }

    func traits(in topology: Topology) -> Traits { Traits(words: Words(preparing: node, summary)) }

    func effects(_ facts: Facts) throws -> [Effect] {
        let hasBackups = facts.topology.desired.components[Backups.self] != nil
        let text = try script + (hasBackups ? backupToolCheck : "")
        return [.command(summary, text, limit: Action.pullLimit, on: node)]
    }

    /// Follows `script`, which sets `$image`.
    var backupToolCheck: String {
        let question = ShellWord.quoted(Spilo.unpacking + "command -v wal-g")
        return """
            if ! docker run --rm --network none --entrypoint sh "$image" -c \(question) > /dev/null; then
              echo "cannot find wal-g in $image, so it could not archive WAL. No member was given this image. Use \
            an image that includes WAL-G" >&2
              exit 74
            fi

            """
    }

    var script: String {
        get throws(UnquotableText) {
            let question = ShellWord.quoted(Spilo.unpacking + "id -u postgres")
            return """
                image=\(try ShellWord.quote(image.text))
                if ! user=$(docker run --rm --network none --entrypoint sh "$image" -c \(question)); then
                  echo "cannot find the user postgres in $image. No member was given this image. Use an image \
                that is derived from Spilo" >&2
                  exit 74
                fi
                if [ "$user" != \(Spilo.owner.user) ]; then
                  echo "the user postgres of $image has ID $user; expected \(Spilo.owner.user), the only ID that can read \
                the TLS keys and the backup settings. No member was changed. Use an image with that ID: see \
                docs/changes.md#the-images-user" >&2
                  exit 74
                fi

                """
        }
    }
}

extension Draft {
    private var hasPrivateFiles: Bool {
        situation.desired.tls != nil || situation.desired.components[Backups.self] != nil
    }

    /// Under `userns-remap`, no container has the user ID that owns the private files.
    func refuseRemappedUsers(on node: NodeName, _ shown: ObservedNode) {
        guard shown.remapsUsers == true, hasPrivateFiles,
            situation.desired.connectedNodes.contains(node)
        else { return }
        block(
            code: .dockerUserNamespace, node,
            seen: "docker runs with userns-remap, so containers could not read their private files",
            expected: "a docker without userns-remap for tls and backups",
            remedy: "Use another server, or a docker without that setting.")
    }

    /// The check that has to pass before a member is created or recreated. An image needs none where the leader
    /// already reads its private files with it.
    func checkImageUser(before action: Action) -> StepID? {
        guard case .container(let verb, let address, .postgres) = action,
            [.create, .recreate].contains(verb),
            hasPrivateFiles,
            let image = situation.blueprint.spec(address)?.image
        else { return nil }
        if let leader = situation.health.leader.flatMap({ situation.container(of: $0) }),
            leader.image.normalized == image.normalized,
            leader.hasCertificates || Backups.hasProgram(leader)
        {
            return nil
        }
        return check(
            "check-user:\(image)", CheckImageUser(image: image, node: address.node),
            because: "only one user ID can read the members' private files", after: prepared)
    }
}

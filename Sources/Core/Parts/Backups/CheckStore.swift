/// Writes a test object to every store with the declared settings, before any member archives WAL with them.
///
/// The program and its settings go to a temporary directory in a container, so the files that members use stay as
/// they are.
struct CheckStore: Action.Task, PreflightCheck {
    /// Whose container or image runs WAL-G.
    var member: MemberName
    private static let summary = "write a test object to the backup storage"

    var json: JSONValue { .term("backup", verb: "check_store", member: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(nil, member.service, on: topology.member(member)?.node, Self.summary)
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        guard let address = facts.topology.member(member)?.address,
            let image = facts.blueprint.spec(address)?.image,
            facts.blueprint.file(Backups.settingsPath, on: address.node) != nil
        else { throw MissingFact("\(member) has no backup settings") }
        let container = try? facts.container(address)
        let script = try Self.script(
            with: facts.blueprint.files[address.node] ?? [],
            by: Self.docker(container, declared: image, in: facts.project))
        return [.command(Command(Self.summary, script), on: address.node)]
    }

    /// The start of a docker command that runs `sh` where WAL-G is. A running member is preferred: its network is
    /// the one that the WAL takes.
    private static func docker(
        _ container: ObservedContainer?, declared image: ImageReference, in project: Project
    ) throws(UnquotableText) -> String {
        // The store may be a container on the members' network. A new cluster's own network does not exist yet.
        let network = try ShellWord.quote(project.network)
        let run =
            "docker run --rm -i --log-driver none --entrypoint sh --network"
            + " \"$(docker network inspect \(network) > /dev/null 2>&1 && echo \(network) || echo default)\""
        guard let container,
            Backups.hasProgram(container) || container.image.normalized == image.normalized
        else { return "\(run) \(try ShellWord.quote(image.text))" }
        let id = try ShellWord.quote(container.id)
        return container.state == .running
            ? "docker exec -i -u postgres \(id) sh" : "\(run) \(SetDataAside.image(of: id))"
    }

    /// The files travel on standard input, as a shell program, so no process list shows the credentials.
    static func script(with files: [FileSpec], by docker: String) -> Script {
        let paths = [Backups.programPath, Backups.settingsPath, Backups.authoritiesPath]
        let writes = files.filter { paths.contains($0.path) }.map {
            "printf %s \(ShellWord.quoted($0.content.reveal())) > \($0.path)\n"
        }
        // A program that arrives in part is a syntax error, and does not run. Postgres' archive_command does not
        // have the container's variables either.
        let program = """
            {
            \(Spilo.unpacking)set -e
            umask 077
            work=$(mktemp -d)
            trap 'rm -rf "$work"' EXIT
            cd "$work"
            mkdir backups
            \(writes.joined())\
            echo 'WALG_S3_CA_CERT_FILE=${WALG_S3_CA_CERT_FILE:+$here/authorities.pem}
            [ "$WALG_S3_CA_CERT_FILE" ] || unset WALG_S3_CA_CERT_FILE' >> \(Backups.settingsPath)
            env -i PATH="$PATH" HOME="$work" PGDATA="$work/data" sh \(Backups.programPath) probe
            } < /dev/null

            """
        return Script(
            preluded: """
                said=$(\(docker) -s 2>&1) && exit
                printf '%s %s %s\\n' "the object storage did not accept a test object; the check reports:" "$(printf '%s\\n' "$said" | tail -n 1)" \\
                  "No settings were changed on the members. Check that the object storage is reachable and that the backup settings and S3 credentials are correct. Then apply again" >&2
                exit 74

                """, input: .sensitive(Secret(program)), limit: .seconds(600))
    }
}

extension Draft {
    /// The check that has to pass before members archive with new settings: before `store.env` is replaced under
    /// members that read it, or else before the first member gets the program.
    func checkStore(before action: Action) -> StepID? {
        guard situation.desired.components[Backups.self] != nil else { return nil }
        var archivers: [MemberName] {
            topology.members.map(\.name).filter {
                situation.container(of: $0).map(Backups.hasProgram) == true
            }
        }
        switch action {
        case .files(.write, let paths, let node):
            guard paths.contains(Backups.settingsPath) || paths.contains(Backups.authoritiesPath),
                situation.node(node)?.files[Backups.settingsPath] != nil,
                let member = archivers.first(where: { $0 == situation.health.leader })
                    ?? archivers.first
            else { return nil }
            return check(
                "check-store", CheckStore(member: member),
                because: "the backup settings are changing", after: [])
        case .container(let verb, let address, .postgres(let member)):
            // Members that only lost their containers have to come back while the store is down, too.
            if verb == .create, situation.hasDataOfMembers,
                situation.node(address.node)?.files[Backups.settingsPath] != nil
            {
                return nil
            }
            guard [.create, .recreate].contains(verb), archivers.isEmpty,
                situation.blueprint.file(Backups.settingsPath, on: address.node) != nil
            else { return nil }
            return check(
                "check-store", CheckStore(member: member),
                because: "members will start archiving WAL", after: prepared)
        default: return nil
        }
    }
}

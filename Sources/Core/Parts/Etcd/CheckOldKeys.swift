/// Whether a member's data has keys of etcd's old API, as an old Patroni left them: 3.6 does not start on these.
///
/// Read by the program of the image that still runs, as 3.6 has it no more, and without a way to change anything.
struct CheckOldKeys: Action.Task {
    /// The manifest's way to start 3.6 all the same.
    static let variable = "ETCD_V2_DEPRECATION"
    var member: EtcdName

    var json: JSONValue { .term("etcd", verb: "check_old_keys", etcd: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(
            nil, member.service, on: topology.node(of: member),
            "check for v2 API keys, which etcd 3.6 rejects")
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let source = facts.topology.dataSource(of: member.service)
        guard let data = place.container.mounts.first(where: { $0.source == source }) else {
            throw MissingFact("\(member) has no data volume to check")
        }
        let advice =
            "etcd 3.6 would not start with this data. If nothing uses these keys anymore,"
            + " use etcd 3.6.13 or later and skip this check: under etcd, set"
            + " environment: { \(Self.variable): write-only-skip-check }"
        let script = """
            id=\(try ShellWord.quote(place.container.id))
            image=\(SetDataAside.image(of: #""$id""#))
            said=$(docker run --rm --network none --volumes-from "$id:ro" --entrypoint etcdutl "$image" \
            check v2store --data-dir=\(try ShellWord.quote(data.target)) 2>&1) || {
              printf '%s\\n' "$said" >&2
              case $said in *"custom "*) echo \(ShellWord.quoted(advice)) >&2 ;; esac
              exit 1
            }

            """
        return [
            .command(
                "check for v2 API keys in \(member)", script, limit: .seconds(120), on: place.node)
        ]
    }
}

/// Checks from another server that firewall rules on trial still admit its containers.
///
/// Docker masquerades a container's connections, so their source address can differ from every address in the
/// manifest. The check therefore connects from a container's network namespace. It runs before and after the
/// rules are loaded, so that a port that something else blocks does not count against them.
struct ReachabilityCheck {
    let caller: NodeName
    let target: Node
    let ports: [UInt16]
    let project: Project

    /// Records on the caller which ports it reaches under the old rules.
    func before() throws -> Command {
        Command(
            "check which ports of \(target.name) are reachable",
            preluded: try start + "reached \(ports.map(String.init).joined(separator: " "))"
                + " > \"$record\"\n", limit: .seconds(20))
    }

    /// Fails if one of the recorded ports times out now.
    func after() throws -> Command {
        Command(
            "check the new firewall rules of \(target.name)",
            preluded: try start + """
                now=$(reached $(cat "$record"))
                lost=$(grep -Fvx "$now" "$record" | sort -n | xargs)
                rm "$record"
                [ -n "$lost" ] || exit 0
                device=$(ip -o route get "$host" 2> /dev/null | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p')
                own=$(ip -o address show dev "$device" scope global 2> /dev/null |
                  sed 's/.* inet6* \\([^ /]*\\).*/\\1/' | xargs)
                echo "the new rules block this server's containers from $host (ports $lost), so they are" \
                "rolled back. The connections come from an address that is not in the manifest:" \
                "either another address of this server (${own:-see ip address}) or a NAT gateway." \
                "Add that address to firewall.servers, and apply again" >&2
                exit 1

                """, limit: .seconds(20))
    }

    /// Defines `reached PORT…`, which prints the ports that do not time out: a refusal has passed the rules, too.
    /// A server without a running container connects from its own network namespace.
    private var start: String {
        get throws {
            """
            \(try TrustedPath.making(project))trusted firewall
            mkdir -p firewall
            record=\(try ShellWord.quote("firewall/reachable-\(target.name)"))
            host=\(try ShellWord.quote(target.advertisedAddress))
            running=$(docker ps -q --filter status=running \
            --filter \(try ShellWord.quote("label=com.docker.compose.project=\(project.name)"))) || running=
            inside=
            for id in $running; do
              inside="nsenter -n -t $(docker inspect -f '{{.State.Pid}}' "$id")"
              break
            done
            $inside timeout 10 bash -c : ||
              { echo "this check needs root, nsenter, timeout and bash" >&2; exit 1; }
            reached() {
              for port; do
                { $inside timeout 3 bash -c 'exec 3<> "/dev/tcp/$0/$1"' "$host" "$port" 2> /dev/null &&
                  echo "$port" || [ $? != 1 ] || echo "$port"; } &
              done
              wait
            }

            """
        }
    }
}

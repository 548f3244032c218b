/// What a server says of itself, besides its docker.
package struct ServerFacts: Equatable, Sendable {
    package struct Address: Equatable, Sendable {
        package var text: String
        /// How many bits name its network.
        package var prefix: Int
        var device = ""
    }

    /// The host's name, without its domain.
    package var name = ""
    /// Of its own devices, but none of docker's.
    package var addresses: [Address] = []
    /// At which some program listens.
    package var ports: Set<UInt16> = []
    /// Postgres, Patroni and etcd that run outside of containers.
    package var programs: [String] = []

    /// The login is neither root nor has sudo.
    var isUnprivileged = false

    /// Whether all disks rotate. Virtual disks often claim that falsely, so it is never true of a virtual machine.
    var hasOnlySpinningDisks = false

    /// Those of `ipv4` and `ipv6` in which ports can be bound before their address exists. See `LateAddresses`.
    var earlyBindingFamilies: Set<String> = []

    /// Whether the server has systemd, and no unit that hands the leader role over before a shutdown.
    var lacksHandover = false

    package init() {}

    /// A look that changes nothing.
    package static func question(on node: NodeName) -> Question<ServerFacts> {
        Question(on: node, within: .seconds(20), read: { ServerFacts(output: $0) }) { script }
    }

    private static let script = """
        printf 'name %s\\n' "$(uname -n)"
        [ "$(id -u)" = 0 ] || echo unprivileged
        \(LateAddresses.test)
        for family in ipv4 ipv6; do ! binds_early $family || echo "early $family"; done
        [ ! -d /run/systemd/system ] || [ -e /etc/systemd/system/multi-user.target.wants/matriarch-handover.service ] ||
          echo no-handover
        if [ "$(lsblk -dno ROTA -e 1,7,11 2> /dev/null | sort -u | tr -d ' ')" = 1 ]; then
          grep -qw hypervisor /proc/cpuinfo || systemd-detect-virt -q 2> /dev/null || echo spinning
        fi
        ip -o addr show scope global 2> /dev/null | while read -r _ device _ address _; do
          printf 'address %s %s\\n' "$device" "$address"
        done
        for table in /proc/net/tcp /proc/net/tcp6; do
          [ -r "$table" ] || continue
          while read -r _ place _ state _; do
            [ "$state" != 0A ] || printf 'port %s\\n' "${place##*:}"
          done < "$table"
        done
        for file in $(grep -lxE 'postgres|patroni|etcd' /proc/[0-9]*/comm 2> /dev/null || :); do
          group=$(cat "${file%comm}cgroup" 2> /dev/null) || continue
          case $group in *docker* | *containerd* | *libpod* | *kubepods*) continue ;; esac
          printf 'program %s\\n' "$(cat "$file" 2> /dev/null)"
        done

        """

    init(output: [UInt8]) {
        for line in String(decoding: output.prefix(1 << 20), as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            switch (words.first, words.count) {
            case ("name", 2): name = String(words[1].prefix { $0 != "." })
            case ("address", 3) where !Self.isOfDocker(device: words[1]):
                let parts = words[2].split(separator: "/")
                guard let text = parts.first, String(text).isAddressLiteral else { continue }
                let prefix = parts.dropFirst().first.flatMap { Int($0) }
                addresses.append(
                    Address(
                        text: String(text), prefix: prefix ?? (text.contains(":") ? 128 : 32),
                        device: words[1]))
            case ("unprivileged", 1): isUnprivileged = true
            case ("early", 2): earlyBindingFamilies.insert(words[1])
            case ("no-handover", 1): lacksHandover = true
            case ("spinning", 1): hasOnlySpinningDisks = true
            case ("port", 2): if let port = UInt16(words[1], radix: 16) { ports.insert(port) }
            case ("program", 2) where !programs.contains(words[1]): programs.append(words[1])
            default: break
            }
        }
    }

    private static func isOfDocker(device: String) -> Bool {
        ["docker", "br-", "veth", "cni", "virbr"].contains { device.hasPrefix($0) }
    }
}

extension Node {
    /// A server as people name it to `ssh`: `root@203.0.113.11`, `db.example:2222`; `nil`: it is none.
    package init?(login text: String, sudo: Bool = false) {
        let hop =
            text.contains("::") && !text.contains("@") && !text.contains("[")
            ? JumpHop("[\(text)]") : JumpHop(text)
        guard let hop, TextRule.address.isMet(by: hop.host),
            hop.user.map(TextRule.userName.isMet) ?? true
        else { return nil }
        self.init(
            name: "", address: hop.host,
            ssh: SSHSettings(user: hop.user, port: hop.port, sudo: sudo))
    }

    /// As people write it.
    package var login: String {
        "\(ssh.user.map { "\($0)@" } ?? "")\(address)\(ssh.port.map { ":\($0)" } ?? "")"
    }

    /// The name that its server has, where a manifest can have it and no other server does.
    func name(by facts: [NodeName: ServerFacts], beside others: [Node]) -> NodeName {
        let told = NodeName(facts[name]?.name.lowercased() ?? "")
        let isFree = !others.contains { $0.name == told }
        return TextRule.name.isMet(by: told.rawValue) && isFree ? told : name
    }
}

extension [NodeName: ServerFacts] {
    /// A private address for each server by which the others reach it, where all are in one network.
    func privateAddresses(of nodes: [Node]) -> [NodeName: String] {
        func privateOnes(_ node: Node) -> [ServerFacts.Address] {
            let all = self[node.name]?.addresses ?? []
            let own = all.filter {
                NetworkAddress($0.text) == .privateNetwork && !$0.text.contains(":")
            }
            // Beside a public address some providers have one that no other server reaches.
            let mixed = Set(all.filter { NetworkAddress($0.text) == .everyones }.map(\.device))
            return own.filter { !mixed.contains($0.device) }
                + own.filter { mixed.contains($0.device) }
        }
        guard let first = nodes.first else { return [:] }
        for address in privateOnes(first) {
            guard let network = address.network else { continue }
            let found = nodes.compactMap { node in
                privateOnes(node).first { $0.network == network }.map { (node.name, $0.text) }
            }
            // Copies of one address are of a network that each server has for itself.
            guard found.count == nodes.count, Set(found.map(\.1)).count == nodes.count else {
                continue
            }
            return [NodeName: String](uniqueKeysWithValues: found)
        }
        return [:]
    }
}

extension ServerFacts.Address {
    /// The IPv4 network in which the address can reach other servers.
    fileprivate var network: AddressRange? {
        guard (1...32).contains(prefix) else { return nil }
        // A provider may give each server an address of its own network, and route between them.
        return AddressRange(text)?.widened(to: prefix > 24 ? 16 : prefix)
    }
}

/// Lets containers start before their server has the address on which they publish their ports.
///
/// At boot, a private or VPN address can appear after docker has started, and docker does not retry a container whose
/// port it could not bind. With `ip_nonlocal_bind`, the bind succeeds, and the port works once the address exists.
enum LateAddresses {
    /// The shell function `binds_early ipv4|ipv6`, which succeeds if the setting is on now and after a reboot.
    static let test = """
        binds_early() {
          [ "$(cat "/proc/sys/net/$1/ip_nonlocal_bind" 2> /dev/null)" = 1 ] &&
            grep -qsE "^ *-?net[./]$1[./]ip_nonlocal_bind *= *1" /etc/sysctl.d/*.conf \\
              /usr/lib/sysctl.d/*.conf /etc/sysctl.conf
        }
        """
}

extension ServerFacts {
    /// The kernel setting that the server lacks to publish ports on this address before it exists.
    func missingSetting(forLate address: String) -> String? {
        let family = address.contains(":") ? "ipv6" : "ipv4"
        return earlyBindingFamilies.contains(family) ? nil : "net.\(family).ip_nonlocal_bind"
    }
}

extension Look {
    /// The server's own addresses, other than loopback, on which the cluster's containers publish ports.
    func publishedAddresses(on node: NodeName) -> [String] {
        let ports = blueprint.containers.filter { $0.key.node == node }.flatMap(\.value.ports)
        return Set(ports.filter { !$0.isOnEveryAddress }.compactMap(\.hostAddress))
            .filter { $0.isAddressLiteral && !$0.isLoopback }.sorted()
    }
}

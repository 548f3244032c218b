import Core

/// One server on the way to a node: a jump host, or the node itself.
struct SSHHop: Hashable {
    /// For messages: `hil-1`, `jump host bastion`.
    var label: String
    var settings: HostSettings
    /// The manifest's `fingerprint`, the only key accepted then.
    var fingerprint: String?
    var limit: Duration
    /// The manifest named identities: they come before the agent's other keys.
    var hasOwnIdentities: Bool
    /// The manifest's name of the node, for advice; `nil` where no advice is to change the manifest:
    /// for a jump host, and where its word does not count.
    var node: NodeName?
    /// Nobody is called whose key is not in known_hosts already, and no advice adds one: the manifest
    /// was not reviewed, and its author chose the address.
    var mustBeKnown: Bool

    /// `hil-1 (root@203.0.113.10 port 22)`.
    var title: String {
        "\(label) (\(settings.user)@\(settings.hostName) port \(settings.port))"
    }

    /// For all of a login, however often each step is tried.
    var limitOfLogin: Duration { limit * Limits.timeoutsOfLogin }

    /// For one step of several that have to be done by then.
    func limit(until deadline: ContinuousClock.Instant) -> Duration {
        min(limit, deadline - .now)
    }

    /// For the next login, once one took `login`: a server that went away holds up every look at
    /// the others for as long, and one that is there answers about as fast as before.
    func limit(afterLoginOf login: Duration, atLeast shortest: Duration) -> Duration {
        min(limit, max(shortest, login * 5))
    }
}

/// Why a hop cannot be used, in words for people. Nothing was started on the node.
struct SSHRefusal: Error, Hashable {
    var text: String
}

extension SSHUser {
    /// The way to a node: jump hosts first, the node last.
    func route(to node: Node) throws(SSHRefusal) -> [SSHHop] {
        var declared = node.ssh
        if !trustsManifest {
            declared.identities = []
            declared.knownHosts = nil
            declared.fingerprint = nil
        }
        var destination = Destination(to: node.address)
        (destination.user, destination.port) = (declared.user, declared.port)
        destination.identityFiles = declared.identities.map(expandingHome)
        destination.userKnownHostsFiles = [declared.knownHosts].compactMap(\.self).map(
            expandingHome)
        destination.proxyJump = declared.jump
        let route: [HostSettings]
        do {
            route = try configuration().route(to: destination)
        } catch {
            throw SSHRefusal(
                text: "\(node.name): the OpenSSH configuration cannot be used: "
                    + error.problems.map(\.description).joined(separator: "; "))
        }
        return try route.enumerated().map { index, settings throws(SSHRefusal) in
            let isNode = index == route.count - 1
            let label = isNode ? node.name.rawValue : "jump host \(settings.originalHost)"
            if let command = settings.proxyCommand {
                throw SSHRefusal(
                    text:
                        "\(label): the OpenSSH configuration uses ProxyCommand \(command), which "
                        + "Matriarch does not run; name the jump host in the manifest instead: "
                        + "ssh: { jump: user@host }")
            }
            if let remark = settings.notes.first(where: \.forbidsKeys) {
                throw SSHRefusal(
                    text: "\(label): the OpenSSH configuration has a list of revoked host keys,"
                        + " which Matriarch does not read: \(remark). Mark those keys @revoked in"
                        + " known_hosts, and set RevokedHostKeys none for this host")
            }
            let isDefault = declared.connectTimeout == SSHSettings.usualTimeout
            return SSHHop(
                label: label, settings: settings, fingerprint: isNode ? declared.fingerprint : nil,
                limit: isDefault
                    ? settings.connectTimeout ?? declared.connectTimeout : declared.connectTimeout,
                hasOwnIdentities: isNode && !declared.identities.isEmpty,
                node: isNode && trustsManifest ? node.name : nil, mustBeKnown: !trustsManifest)
        }
    }

    private func expandingHome(_ path: String) -> String {
        path.hasPrefix("~/") ? facts.home + path.dropFirst() : path
    }
}

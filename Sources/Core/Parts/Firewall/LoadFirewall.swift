/// Puts rules in force on trial. The server takes them back by itself, unless a new login confirms them in time.
/// Only confirmed ones are loaded after a reboot. They are confirmed only if the other servers still get through.
struct LoadFirewall: Action.Task {
    var node: NodeName
    /// `nil`: the table is removed.
    var rules: FirewallRules?
    /// The servers whose containers must still reach this one.
    var callers: [NodeName] = []
    /// In seconds.
    var patience = 30

    /// Whoever renames it first decides: the confirmation, or the end of the wait.
    private static let onTrial = "firewall/on-trial.nft"

    var json: JSONValue {
        .term(
            "firewall", verb: rules == nil ? "remove" : "load", node: node,
            ["checked_from": rules == nil ? nil : .array(callers.map { .string($0.rawValue) })])
    }

    func traits(in topology: Topology) -> Traits {
        Traits(
            words: rules == nil
                ? Words(.remove, "firewall", on: node, "remove the rules")
                : Words(.change, "firewall", on: node, "load the rules"))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let start = """
            \(try TrustedPath.entering(facts.project))trusted firewall
            table=\(try ShellWord.quote(FirewallRules.table(of: facts.project)))
            unit=/etc/systemd/system/$table.service
            condition=/etc/systemd/system/docker.service.d/$table.conf

            """
        guard var file = rules?.file(of: facts.topology.desired) else {
            return [
                .command("remove the firewall", start + Self.removal, limit: .seconds(30), on: node)
            ]
        }
        file.path = "firewall/next.nft"
        var confirm = Command(
            "confirm the firewall over a new connection",
            preluded: start
                + Self.confirmation(
                    facts.project, isRequired: facts.topology.desired.usesPublicAddresses),
            limit: .seconds(30))
        confirm.script.needsNewConnection = true
        let checks = callers.compactMap { caller in
            facts.topology.desired.node(node).map {
                ReachabilityCheck(
                    caller: caller, target: $0, ports: rules?.ports ?? [], project: facts.project)
            }
        }
        var effects: [Effect] = try checks.map { .command(try $0.before(), on: $0.caller) }
        effects += [
            .command(try .writeFiles([file], in: facts.project), on: node),
            .command(
                "load the firewall rules provisionally", start + trial, limit: .seconds(30),
                on: node),
        ]
        for check in checks {
            var command = try check.after()
            command.rollback = [
                .command(
                    "roll back the firewall", start + Self.rollback, limit: .seconds(30), on: node)
            ]
            effects.append(.command(command, on: check.caller))
        }
        return effects + [.command(confirm, on: node)]
    }

    /// Ends a trial, and restores the last confirmed rules.
    private static let rollback = """
        mv \(onTrial) firewall/taken-back.nft || exit 0
        if [ -e \(Firewall.path) ]; then nft -f \(Firewall.path); else nft delete table inet "$table"; fi

        """

    /// Who waits is there before the rules are, and keeps neither the lock nor the connection.
    private var trial: String {
        let waiting = """
            table=$2
            for second in $(seq \(patience)); do
              sleep 1
              grep -qsx "$1" \(Self.onTrial) || exit 0
            done
            \(Self.rollback)
            """
        return """
            nft --check -f firewall/next.nft
            mark="# trial $$ $(date +%s)"
            echo "$mark" >> firewall/next.nft
            mv firewall/next.nft \(Self.onTrial)
            setsid sh -c \(ShellWord.quoted(waiting)) sh "$mark" "$table" < /dev/null > /dev/null 2>&1 8>&- &
            nft -f \(Self.onTrial)
            echo "\(FirewallAnswer.loaded)$(\(FirewallAnswer.digest(of: "\"$table\"")))" >> \(Self.onTrial)

            """
    }

    /// nftables.service begins by deleting all tables, so this one follows it.
    /// - Parameter isRequired: Docker does not start if the rules cannot be loaded.
    private static func confirmation(_ project: Project, isRequired: Bool) -> String {
        """
        if ! mv \(onTrial) \(Firewall.path) 2> /dev/null; then
          echo "the new firewall rules were not confirmed in time and were rolled back: apply again" >&2
          exit 75
        fi
        rm -f firewall/taken-back.nft
        sync \(Firewall.path) firewall
        [ -d /run/systemd/system ] || exit 0
        load="$(command -v nft) -f \(project.directory)/\(Firewall.path)"
        umask 022
        cat > "$unit" << END
        # \(FileSpec.signature).
        [Unit]
        Description=Firewall of the compose project \(project.name)
        RequiresMountsFor=\(project.directory)
        After=nftables.service
        PartOf=nftables.service
        ReloadPropagatedFrom=nftables.service
        Before=docker.service

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=$load
        ExecReload=$load

        [Install]
        WantedBy=multi-user.target nftables.service
        END
        \(isRequired ? dockerCondition : #"rm -f "$condition""#)
        systemctl daemon-reload
        systemctl enable --quiet --now "$table.service"

        """
    }

    /// A dependency on the unit would restart Docker whenever nftables.service is restarted.
    private static let dockerCondition = """
        mkdir -p "${condition%/*}"
        printf '# %s.\\n[Service]\\nExecStartPre=%s\\n' '\(FileSpec.signature)' "$load" > "$condition"
        """

    /// Its file goes with a later step.
    private static let removal = """
        if [ -e "$unit" ]; then
          systemctl disable --quiet --now "$table.service"
          rm -f "$unit" "$condition"
          systemctl daemon-reload
        fi
        rm -f \(onTrial) firewall/taken-back.nft firewall/reachable-*
        printf 'table inet %s\\ndelete table inet %s\\n' "$table" "$table" | nft -f -

        """
}

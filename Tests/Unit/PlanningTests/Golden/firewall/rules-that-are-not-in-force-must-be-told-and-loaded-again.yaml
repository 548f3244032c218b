applied: { firewall: { clients: [198.51.100.0/24] } }
seen:
  firewall@node-1: { found: [nft, systemd, unit, ufw] }
  firewall@node-2: { found: [nft, systemd, unit, table] }
  firewall@node-3: { found: [nft, systemd, table, intact] }
plan: |
  [] -> #1 firewall:node-2, node-2 has active firewall rules that differ from Matriarch's rules
  [1] -> #2 firewall:node-3, node-3 would not load its firewall rules after a reboot
  [2] -> #3 firewall:node-1, node-1 has no firewall rules loaded
  note: [host-firewall-present] node-1 has its own firewall (ufw). Matriarch leaves it unchanged. It does not protect the cluster's ports, because ports published by Docker bypass its input rules
concerns: |
  exit 1
  critical firewall node-1: node-1 has no firewall rules loaded. To do: reload the rules: matriarch apply
  critical firewall node-2: node-2 has active firewall rules that differ from Matriarch's rules. To do: reload the rules: matriarch apply
  warning firewall node-3: node-3 would not load its firewall rules after a reboot. To do: reload the rules: matriarch apply
---
applied: { firewall: { clients: [198.51.100.0/24] } }
seen: { firewall@node-1: { found: [nft, table, intact] }, firewall@node-2: { found: [] } }
plan: |
  blocked: [nftables-missing] node-2: nft is not installed; expected nftables, which the firewall requires. To do: Install the nftables package on node-2, or run matriarch prepare.
concerns: |
  exit 1
  critical firewall node-2: node-2 has no firewall rules loaded. To do: reload the rules: matriarch apply
  warning firewall node-1: node-1 would not load its firewall rules after a reboot. To do: without systemd, add this command to the server's boot scripts, and then set firewall.boot to manual: nft -f /opt/crm/firewall/rules.nft

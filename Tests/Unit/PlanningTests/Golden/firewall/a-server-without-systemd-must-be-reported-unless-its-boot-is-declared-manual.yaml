applied: { firewall: { clients: [198.51.100.0/24] } }
seen: { firewall@node-1: { found: [nft, table, intact] }, firewall@node-2: { found: [nft, systemd, table, intact] } }
concerns: |
  exit 0
  warning firewall node-1: node-1 would not load its firewall rules after a reboot. To do: without systemd, add this command to the server's boot scripts, and then set firewall.boot to manual: nft -f /opt/crm/firewall/rules.nft
  warning firewall node-2: node-2 would not load its firewall rules after a reboot. To do: reload the rules: matriarch apply
---
manifest: { firewall: { clients: [198.51.100.0/24], boot: manual } }
concerns: |
  exit 0
  warning firewall node-2: node-2 would not load its firewall rules after a reboot. To do: reload the rules: matriarch apply

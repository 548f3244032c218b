applied: { firewall: { clients: [198.51.100.0/24] } }
seen:
  firewall@node-1: { found: [nft, systemd, unit, ufw] }
  firewall@node-2: { found: [nft, systemd, unit, table] }
  firewall@node-3: { found: [nft, systemd, table, intact] }
plan:
concerns:
---
applied: { firewall: { clients: [198.51.100.0/24] } }
seen: { firewall@node-1: { found: [nft, table, intact] }, firewall@node-2: { found: [] } }
plan:
concerns:

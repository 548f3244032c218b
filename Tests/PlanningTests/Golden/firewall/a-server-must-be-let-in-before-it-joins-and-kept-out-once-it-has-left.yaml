applied: { firewall: { clients: [198.51.100.0/24] } }
plan:
verify:
only: [firewall]
---
manifest: { nodes: { node-4: { address: 10.0.0.14 } }, postgres: { replicas: 3 } }
plan:
---
applied: { firewall: { clients: [] }, nodes: { node-4: { address: 10.0.0.14 } }, postgres: { nodes: [node-1, node-2, node-3] } }
manifest: { nodes: { node-4: null } }
plan:

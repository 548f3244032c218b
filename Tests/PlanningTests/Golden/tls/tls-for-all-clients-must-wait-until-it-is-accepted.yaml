from: bases/with-tls
manifest: { tls: { clients: require } }
plan:
---
command: apply --accept close-ports
plan:
only: [recreate]

applied: { services: { pooler: { image: "mine:1" } } }
manifest: { services: null }
only: [pooler]
plan: |
  [] -> #1 remove:pooler@node-1, no longer in the manifest

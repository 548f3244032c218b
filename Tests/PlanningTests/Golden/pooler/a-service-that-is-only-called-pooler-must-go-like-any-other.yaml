applied: { services: { pooler: { image: "mine:1" } } }
manifest: { services: null }
only: [pooler]
plan:

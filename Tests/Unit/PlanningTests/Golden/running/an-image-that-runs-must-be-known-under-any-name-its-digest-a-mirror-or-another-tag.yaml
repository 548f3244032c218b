# Each member restarted, and the lead moved, for the image that all had.
manifest:
  postgres:
    image: "registry.example/spilo-17@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
only: [recreate]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → registry.example/spilo-17@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  [] -> #2 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → registry.example/spilo-17@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  [] -> #3 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → registry.example/spilo-17@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
---
seen:
  postgres-1 postgres-2 postgres-3:
    container:
      brought:
        digests: ["sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"]
only: [recreate]
plan: nothing

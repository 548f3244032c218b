seen: { node-2: { remapsUsers: true } }
plan: nothing
---
manifest: { secrets: { authority: { env: C } }, tls: { ca: managed } }
plan: |
  blocked: [docker-user-namespace] node-2: docker runs with userns-remap, so containers could not read their private files; expected a docker without userns-remap for tls and backups. To do: Use another server, or a docker without that setting.
only: [userns]

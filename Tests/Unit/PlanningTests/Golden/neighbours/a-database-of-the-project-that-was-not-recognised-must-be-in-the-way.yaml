applied: nothing
seen:
  db@node-2: { container: { image: "registry/spilo-17:4", environment: { SCOPE: crm } } }
only: [bootstrap, blocked]
plan: |
  blocked: [undeclared-database] db on node-2: it is a database that the manifest does not declare (registry/spilo-17:4, cluster crm); expected no other database in the project before a new cluster is created. To do: If it is a member of this cluster, set members: { db: { node: node-2 } } under postgres. Otherwise declare it under services, or move it to another compose project.
---
seen: { db@node-2: { container: { image: "site:1" } } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
---
seen: { node-2: { strangeScope: crm } }
only: [bootstrap, blocked]
plan: |
  blocked: [unrecognized-patroni] node-2: a Patroni instance of cluster crm responds on port 8008, but its container was not recognized; expected no existing cluster on this server before a new cluster is created. To do: If Patroni runs in a container of this compose project, declare that service under postgres.members. Matriarch cannot adopt a Patroni instance that runs outside Docker; in that case, use other servers.

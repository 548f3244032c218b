# The old compose file stayed in force beside the new one.
seen:
  node-1 node-2 node-3: { files: null }
  etcd-1 etcd-2 etcd-3 postgres-1 postgres-2 postgres-3 haproxy:
    { container: { managedBy: null, directory: /srv/shop } }
only: [blocked]
plan: |
  blocked: [project-directory-mismatch] crm: the project runs from /srv/shop on node-1, node-2, node-3; expected the manifest's project directory, /opt/crm. To do: Set project: { name: crm, directory: /srv/shop } in the manifest. With a different directory, your compose file would remain in effect alongside the new one.
---
# No manifest has two.
seen: { etcd-3 postgres-3 haproxy@node-3: { container: { directory: /root } } }
only: [blocked, old compose files]
plan: |
  note: [old-compose-files] after the apply, remove any old compose files, because docker compose up would use them to bring the old containers back. Look in /root, /srv/shop
---
manifest: { project: { name: crm, directory: /srv/shop } }
seen: { etcd-3 postgres-3 haproxy@node-3: { container: { directory: /srv/shop } } }
only: [blocked]
plan: nothing

# A manifest without these keys left etcd open and the backups unencrypted.
applied: nothing
manifest:
  tls: null
  postgres: { updates: null }
  secrets: { access: { env: C }, key: { env: D } }
  backups: { storage: { s3: { bucket: copies }, accessKey: { secret: access }, secretKey: { secret: key } } }
only: [declare or decline]
plan: |
  blocked: [unsafe-manifest] tls: the manifest omits this key, and without it etcd accepts every host that can reach it, and clients cannot verify the servers; expected the manifest to declare or decline it. To do: Add `tls: { ca: managed, clients: require }` or `tls: none`. The first also needs `authority: { env: CRM_AUTHORITY_SECRET }` under secrets. To generate its value, run matriarch secrets.
  blocked: [backup-unencrypted] backups.encryption: the manifest omits this key, and without it anyone who can read the bucket can read the data; expected the manifest to declare or decline it. To do: Add `encryption: { secret: backup-key }` or `encryption: none` under backups. The first also needs `backup-key: { env: CRM_BACKUP_KEY }` under secrets. To generate its value, run matriarch secrets.
  blocked: [unsafe-manifest] postgres.updates: the manifest omits this key, and without it PostgreSQL lacks the security fixes since Spilo's release; expected the manifest to declare or decline it. To do: Add `updates: 1970-01-01` or `updates: none` under postgres.
---
applied: { tls: null, backups: null, postgres: { updates: null } }
seen: { postgres-3: exited }
plan: |
  [] -> #1 start:postgres-3, its container has exited
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is not running: its container has exited. To do: check the log: matriarch logs postgres-3 --errors
  warning backup backups: the cluster has no backups. To do: declare backups (docs/operate/backups.md), or write backups: none in the manifest
---
manifest: { postgres: { environment: { TZ: UTC } } }
only: [declare or decline]
plan: |
  blocked: [unsafe-manifest] tls: the manifest omits this key, and without it etcd accepts every host that can reach it, and clients cannot verify the servers; expected the manifest to declare or decline it. To do: Add `tls: { ca: managed, clients: require }` or `tls: none`. The first also needs `authority: { env: CRM_AUTHORITY_SECRET }` under secrets. To generate its value, run matriarch secrets. Meanwhile, matriarch start and restart are not blocked.
---
manifest: { tls: none }
only: [declare or decline, recreate]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, environment.TZ (not set) → UTC; its container has exited
  [1] -> #2 recreate:postgres-2, replicaRestart, environment.TZ (not set) → UTC
  [] -> #3 recreate:postgres-1, replicaRestart, environment.TZ (not set) → UTC

# docs/operate/backups.md and docs/repair/restore.md: a cluster with three days of backups, whose table film was dropped.
right: The backups are listed, a copy is restored and removed, and the dry run of an in-place restore is planned.
cluster.yaml:
  secrets: { backup-access-key: { env: ADMIN_PASSWORD }, backup-secret-key: { env: APP_PASSWORD } }
  backups:
    encryption: none
    storage:
      s3: { bucket: shop-backups, endpoint: "https://store.example:9000" }
      accessKey: { secret: backup-access-key }
      secretKey: { secret: backup-secret-key }
world:
  applied: cluster.yaml
  backups:
    backups:
      - { name: base_000000010000000000000004, size: 2147483648, compressed: 603979776,
          start: "2026-12-20T01:00:00Z", finish: "2026-12-20T01:01:10Z" }
      - { name: base_000000010000000000000031, size: 2254857830, compressed: 624951296,
          start: "2026-12-21T01:00:00Z", finish: "2026-12-21T01:01:12Z" }
      - { name: base_00000001000000000000005E, size: 2362232012, compressed: 645922816,
          start: "2026-12-22T01:00:00Z", finish: "2026-12-22T01:01:15Z" }
    proofs: [{ start: "2026-12-21T03:00:00Z", restored: { seconds: 95 }, loss: 12 }]
    reachesTo: "2026-12-22T14:20:00Z"
run: >-
  sh -ec 'matriarch backup list cluster.yaml;
  matriarch restore cluster.yaml --to 2026-12-22T14:03:11Z --as before-drop;
  matriarch restore cluster.yaml --remove before-drop;
  matriarch restore cluster.yaml --to 2026-12-22T14:03:11Z --in-place --accept data-loss --dry-run'
has:
  - 2026-12-20T01:01:10Z to 2026-12-22T14:20:00Z
  - "2026-12-21T03:00:00Z"
  - psql -h 10.0.0.2 -p 5532
  - postgres-3 +on c +stop
  - restore.* 2026-12-22T14:03:11Z
lacks: lose-backups
exit: 0

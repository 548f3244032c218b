# docs/operate/backups.md: the block `backups` is added to a running cluster.
right: The plan tests the bucket, recreates the members with one switchover, and creates the first backup.
before.yaml: {}
cluster.yaml:
  secrets:
    backup-access-key: { env: ADMIN_PASSWORD }
    backup-secret-key: { env: APP_PASSWORD }
    backup-key: { env: AUTHORITY_SECRET }
  backups:
    storage:
      s3: { bucket: shop-backups, endpoint: "https://store.example:9000" }
      accessKey: { secret: backup-access-key }
      secretKey: { secret: backup-secret-key }
    encryption: { secret: backup-key }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: [postgres-3, switchover, backup]
exit: 0

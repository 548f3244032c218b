# docs/repair/restore.md: the table film was dropped. The leader and the restored copy are real PostgreSQL servers.
right: The table's rows are copied from the restored copy into the schema restored on the leader.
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
  postgres: { sql: [CREATE DATABASE shop], settings: { archive_mode: "on", archive_timeout: 30s } }
  backups:
    backups:
      - { name: base_00000001000000000000005E, size: 7340032,
          start: "2026-12-22T01:00:00Z", finish: "2026-12-22T01:01:15Z" }
    reachesTo: "2026-12-22T14:20:00Z"
    copy:
      sql:
        - CREATE DATABASE shop
        - \connect shop
        - CREATE TABLE film (id int PRIMARY KEY, title text)
        - INSERT INTO film SELECT i, 'film ' || i FROM generate_series(1, 1000) i
run: matriarch restore cluster.yaml --to 2026-12-22T14:03:11Z --table film
has: restored.film has 1000 rows
exit: 0

seen:
  postgres-1:
    postgres:
      outdated:
        - { database: crm, name: pg_cron, old: "1.5", new: "1.6" }
        - { database: crm, name: uuid-ossp, old: "1.0", new: "1.1" }
plan: |
  note: [extensions-outdated] database crm uses older extension versions than the image provides (pg_cron 1.5 → 1.6, uuid-ossp 1.0 → 1.1). To update them, run: ALTER EXTENSION pg_cron UPDATE; ALTER EXTENSION "uuid-ossp" UPDATE;
---
# pg_repack has no update script, and status named no outdated extension.
seen: { postgres-1: { postgres: { outdated: [{ database: crm, name: pg_repack, old: 1.5.2, new: 1.5.3 }] } } }
only: [pg_repack]
plan: |
  note: [extensions-outdated] database crm uses older extension versions than the image provides (pg_repack 1.5.2 → 1.5.3). To update them, run: DROP EXTENSION pg_repack; CREATE EXTENSION pg_repack;
status: |
  outdated    pg_repack 1.5.2 → 1.5.3 in crm; see matriarch explain extensions-outdated

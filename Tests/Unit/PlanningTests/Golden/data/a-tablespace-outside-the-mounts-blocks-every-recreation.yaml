# Adding a variable deleted such a tablespace on all members, and the apply exited with 0.
seen:
  postgres-2: { container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold }] } } }
concerns: |
  exit 1
  critical data postgres-2: on postgres-2, the tablespace cold in /cold is not in a volume, so recreating the container would delete it. To do: move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Until then, do not run docker compose up or down on node-2
---
manifest: { postgres: { environment: { TZ: UTC } } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the tablespace cold in /cold is not in a volume; expected all data in mounts that outlive the container. To do: First move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.
---
# A new mount at its path starts empty.
manifest: { postgres: { volumes: ["cold:/cold"] } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the tablespace cold in /cold is not in a volume; expected all data in mounts that outlive the container. To do: First move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.
---
# The same holds for WAL behind a symbolic link.
seen:
  postgres-2: { container: { dataPlaces: { known: [{ kind: wal, path: /wal }] } } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the WAL directory /wal is not in a volume; expected all data in mounts that outlive the container. To do: First stop the container and move the WAL directory /wal into a volume, one member at a time and the leader last. Then try again.
---
# An inventory that could not be read is not an empty one.
seen:
  postgres-2: { container: { dataPlaces: { known: null, unreachable: timed out } } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the locations of its data could not be read: timed out; expected all data in mounts that outlive the container. To do: Fix the cause on node-2, then try again. If you are sure that all data is in volumes, you can also stop and remove the container manually.

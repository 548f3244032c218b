seen: { postgres-3: restarting }
manifest: { postgres: { environment: { TZ: UTC } } }
---
# Its own files cannot be read, but the healthy members have no tablespace.
seen:
  postgres-3: { container: { dataPlaces: { known: null, unreachable: no such image } } }
only: [blocked, "recreate:postgres-3"]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, environment.TZ (not set) → UTC; its container keeps restarting (0 times)
---
# They have one in a mount that this replica lacks.
applied: { postgres: { volumes: ["cold:/cold"] } }
manifest: { postgres: { environment: { TZ: UTC } } }
seen:
  postgres-1 postgres-2: { container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold }] } } }
  postgres-3:
    container:
      mounts: [{ source: { volume: postgres-3 }, target: /home/postgres/pgdata, isReadOnly: false }]
      dataPlaces: { known: null, unreachable: no such image }
---
seen: { postgres-3: restarting }
only: [blocked, "recreate:postgres-3"]
plan: |
  [] -> #1 recreate:postgres-3, dataLoss, hazard data-loss, environment.TZ (not set) → UTC; volumes (none) → cold:/cold; fence off → on; its container keeps restarting (0 times); the tablespace cold in /cold is not in a volume. Rebuild the member afterwards if it lacks data
---
# Without a healthy member, this may be the last copy.
seen:
  postgres-1 postgres-2: exited
  postgres-3: { container: { dataPlaces: { unreachable: null, known: [{ kind: tablespace, name: cold, path: /cold }] } } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-3 on node-3: the tablespace cold in /cold is not in a volume; expected all data in mounts that outlive the container. To do: First move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.

applied: { postgres: { volumes: ["cold:/cold"] } }
seen:
  postgres-2: { container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold/17 }] } } }
manifest: { postgres: { environment: { TZ: UTC } } }
only: [blocked, "recreate:postgres-2"]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, environment.TZ (not set) → UTC
---
# A revert of the commit that added the volume.
manifest: { postgres: { volumes: null } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the tablespace cold in /cold/17 is in the mount cold:/cold, which the new container would not have; expected all data in mounts that outlive the container. To do: First declare cold:/cold in the manifest's volumes, or move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.
---
manifest: { postgres: { volumes: ["other:/cold"] } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the tablespace cold in /cold/17 is in the mount cold:/cold, which the new container would not have; expected all data in mounts that outlive the container. To do: First declare cold:/cold in the manifest's volumes, or move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.
---
manifest: { postgres: { volumes: ["cold:/cold", "other:/cold/17"] } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: the tablespace cold in /cold/17 would be hidden by the new mount other:/cold/17; expected all data in mounts that outlive the container. To do: First remove other:/cold/17 from the manifest's volumes, or move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL IN TABLESPACE cold SET TABLESPACE pg_default in each database that uses it, and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked while it is copied. Then run DROP TABLESPACE cold. Then try again.

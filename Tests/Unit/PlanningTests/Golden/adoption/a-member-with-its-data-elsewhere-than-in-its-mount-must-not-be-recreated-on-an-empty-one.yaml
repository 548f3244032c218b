seen:
  postgres-2:
    container:
      managedBy: null
      mounts:
        - { source: { volume: pg }, target: /home/postgres/pgdata/pgroot, isReadOnly: false }
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard detach-data, volumes pg:/home/postgres/pgdata/pgroot → postgres-2:/home/postgres/pgdata
  impact: data unreachable: postgres-2 no longer finds the files of pg in /home/postgres/pgdata/pgroot
  impact: unknown impact: Matriarch cannot assess the change to the mount /home/postgres/pgdata of postgres-2
  blocked: [data-not-mounted] postgres-2 on node-2: it has no mount at /home/postgres/pgdata; it mounts pg:/home/postgres/pgdata/pgroot; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.
---
seen:
  postgres-2:
    container:
      mounts: [{ source: { volume: pg }, target: /home/postgres, isReadOnly: false }]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard detach-data, volumes pg:/home/postgres → postgres-2:/home/postgres/pgdata
  impact: data unreachable: postgres-2 no longer finds the files of pg in /home/postgres
  impact: unknown impact: Matriarch cannot assess the change to the mount /home/postgres/pgdata of postgres-2
  blocked: [data-not-mounted] postgres-2 on node-2: it has no mount at /home/postgres/pgdata; it mounts pg:/home/postgres; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.
---
# Its PGROOT is elsewhere.
applied: {}
seen:
  postgres-2:
    container:
      managedBy: null
      image: ghcr.io/zalando/spilo-17:4.0-p1
      imageID: sha256:1
      environment: { PGROOT: /data/pgroot }
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p1 → ghcr.io/zalando/spilo-17:4.0-p2
  blocked: [data-not-mounted] postgres-2 on node-2: its data is in the directory set by PGROOT, not in /home/postgres/pgdata/pgroot; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.

# Its container matched, and the next `docker compose up` gave Postgres a new and empty volume.
seen:
  postgres-2:
    container:
      managedBy: null
      mounts: [{ source: { volume: pg }, target: /home/postgres/pgdata, isReadOnly: false }]
      foreignVolumes: [pg]
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  blocked: [external-volume] postgres-2 on node-2: its data is in the volume pg, which does not belong to the compose project crm; expected the data in the project's own volume, crm_pg. To do: Stop the container and copy the data (docker volume create crm_pg; docker run --rm -v pg:/from:ro -v crm_pg:/to --entrypoint cp ghcr.io/zalando/spilo-17:4.0-p2 -a /from/. /to/). Remove the volume's external: and name: keys from the compose file, start the container from that file, then try again.
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches
---
leader: postgres-2
seen:
  postgres-2:
    container:
      managedBy: null
      mounts: [{ source: { volume: pg }, target: /home/postgres/pgdata, isReadOnly: false }]
      foreignVolumes: [pg]
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  blocked: [external-volume] postgres-2 on node-2: its data is in the volume pg, which does not belong to the compose project crm; expected the data in the project's own volume, crm_pg. To do: This member is the leader: switch over first (matriarch switchover), or writes will fail while it is stopped. Stop the container and copy the data (docker volume create crm_pg; docker run --rm -v pg:/from:ro -v crm_pg:/to --entrypoint cp ghcr.io/zalando/spilo-17:4.0-p2 -a /from/. /to/). Remove the volume's external: and name: keys from the compose file, start the container from that file, then try again.
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches
---
# What our file does not name is a person's own: a place for backups.
seen:
  postgres-2:
    container:
      mounts:
        - { source: { volume: pg }, target: /home/postgres/pgdata, isReadOnly: false }
        - { source: { volume: backups }, target: /backups, isReadOnly: false }
      foreignVolumes: [backups]
only: [blocked]
plan: nothing

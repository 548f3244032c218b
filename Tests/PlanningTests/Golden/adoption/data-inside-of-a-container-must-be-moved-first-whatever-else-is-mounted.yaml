# It was to be recreated by hand, and its only copy gone with the container.
seen:
  postgres-2:
    container:
      networks: [host]
      mounts:
        - { source: { path: /srv/data }, target: /var/lib/postgresql/data, isReadOnly: false }
only: [blocked]
plan: |
  blocked: postgres-2 on node-2: has no mount at /home/postgres/pgdata; it has /srv/data:/var/lib/postgresql/data; expected a mount that is its data directory. To do: Matriarch has to recreate the container with its data at /home/postgres/pgdata. Stop the container, move the data into a volume of its own, and start it by hand with that volume as its data directory. Then try again.
---
seen:
  postgres-2:
    container:
      mounts: [{ source: { path: /srv/data }, target: /home/postgres, isReadOnly: false }]
only: [blocked]
plan: |
  blocked: postgres-2 on node-2: has no mount at /home/postgres/pgdata; it has /srv/data:/home/postgres; expected a mount that is its data directory. To do: Matriarch has to recreate the container with its data at /home/postgres/pgdata. Stop the container, move the data into a volume of its own, and start it by hand with that volume as its data directory. Then try again.
---
seen:
  postgres-2:
    container:
      mounts:
        - { source: { path: /srv/data }, target: /home/postgres/pgdata/pgroot, isReadOnly: false }
only: [blocked]
plan: |
  blocked: postgres-2 on node-2: has no mount at /home/postgres/pgdata; it has /srv/data:/home/postgres/pgdata/pgroot; expected a mount that is its data directory. To do: Matriarch has to recreate the container with its data at /home/postgres/pgdata. Stop the container, move the data into a volume of its own, and start it by hand with that volume as its data directory. Then try again.

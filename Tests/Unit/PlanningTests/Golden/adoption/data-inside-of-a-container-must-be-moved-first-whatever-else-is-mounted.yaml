# It was to be recreated by hand, and its only copy gone with the container.
seen:
  postgres-2:
    container:
      networks: [host]
      mounts:
        - { source: { path: /srv/data }, target: /var/lib/postgresql/data, isReadOnly: false }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: it has no mount at /home/postgres/pgdata; it mounts /srv/data:/var/lib/postgresql/data; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.
---
seen:
  postgres-2:
    container:
      mounts: [{ source: { path: /srv/data }, target: /home/postgres, isReadOnly: false }]
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: it has no mount at /home/postgres/pgdata; it mounts /srv/data:/home/postgres; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.
---
seen:
  postgres-2:
    container:
      mounts:
        - { source: { path: /srv/data }, target: /home/postgres/pgdata/pgroot, isReadOnly: false }
only: [blocked]
plan: |
  blocked: [data-not-mounted] postgres-2 on node-2: it has no mount at /home/postgres/pgdata; it mounts /srv/data:/home/postgres/pgdata/pgroot; expected a mount at its data directory. To do: Stop the container, move the data into a dedicated volume, and start the container manually with that volume as its data directory. Then try again. When Matriarch recreates the container, it mounts the data at /home/postgres/pgdata.

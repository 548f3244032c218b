# Bitnami's entrypoint sets the directory, and verify used to report the data as inside the container.
seen:
  etcd-2:
    container:
      environment: { ETCD_DATA_DIR: null }
      mounts: [{ source: { volume: etcd-2 }, target: /bitnami/etcd, isReadOnly: false }]
      dataPlaces: { known: [{ kind: data, path: /bitnami/etcd/data }] }
only: [in volumes]
verify: |
  holds: all data is in volumes: no data is stored inside a container
---
applied: {}
seen: { etcd-2: { container: { environment: { ETCD_WAL_DIR: /wal } } } }
manifest: { etcd: { environment: { TZ: UTC } } }
only: [blocked]
plan: |
  blocked: [data-not-mounted] etcd-2 on node-2: the new container would not find the WAL directory /wal; expected etcd's WAL in its data directory. To do: Stop the container, move the files to /etcd-data/member/wal, and start the container manually without --wal-dir or ETCD_WAL_DIR. Do this for one member at a time. Then try again.

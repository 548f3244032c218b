# The switchover waited ten minutes for that replica.
seen:
  node-3: { freeSpace: 0, diskSize: 15GiB }
  postgres-3: { replicationState: null }
command: switchover --to postgres-2
plan: |
  blocked: [replica-disk-full] postgres-3: it is not streaming, and node-3 has 0 B free; expected all replicas to be streaming. To do: Free up disk space on that server, then try again.
  alarm: postgres-3 is running but not streaming

# It said "no member leads", and called the replicas broken.
seen: { node-1: no route to host }
only: [partly checked, follows, agree on one leader]
status: |
  postgres-2  node-2  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which is unreachable from here
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which is unreachable from here
verify: |
  unknown: every replica is streaming: postgres-1 is not responding: no route to host; postgres-2 follows postgres-1, which is unreachable from here; postgres-3 follows postgres-1, which is unreachable from here. To do: to find the cause, run: matriarch logs postgres --errors

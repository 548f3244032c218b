# It said "no member leads", and called the replicas broken.
seen: { node-1: no route to host }
only: [partly checked, follows, agree on one leader]
status: |
  crm could only be partly checked: node-1 could not be checked: no route to host [server-unreachable].
  postgres-2  node-2  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which is unreachable from here
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which is unreachable from here
verify: |
  unknown: all members agree on one leader: no reachable member is the leader, and node-1 could not be checked. To do: see matriarch status
  unknown: every replica is streaming: postgres-1 is not responding: no route to host; postgres-2 follows postgres-1, which is unreachable from here; postgres-3 follows postgres-1, which is unreachable from here. To do: find the cause in the logs: matriarch logs postgres --errors

# It said "no member leads", and called the replicas broken.
seen: { node-1: no route to host }
only: [could be checked only, follows, one member leads]
status: |
  crm could be checked only in part: node-1 could not be checked: no route to host.
  postgres-2  node-2  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which does not answer from here
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  follows postgres-1, which does not answer from here
verify: |
  unknown: one member leads, and all name it: no member that answers leads, and node-1 could not be checked. To do: see matriarch status
  unknown: every replica streams: postgres-1 does not answer: no route to host; postgres-2 follows postgres-1, which does not answer from here; postgres-3 follows postgres-1, which does not answer from here. To do: see what holds them up: matriarch logs postgres --errors

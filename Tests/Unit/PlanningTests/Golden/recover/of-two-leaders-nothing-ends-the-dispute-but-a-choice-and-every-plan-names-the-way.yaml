seen: { postgres-2: { role: leader } }
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
command: stop
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected at most one leader, and Patroni not paused. To do: Run matriarch recover. It compares the members' data and lets you choose which to keep.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
command: restore latest
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected at most one leader, and Patroni not paused. To do: Run matriarch recover. It compares the members' data and lets you choose which to keep.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
command: switchover --to postgres-3
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
# `status` advised to end the pause, by which Patroni deletes rows.
seen:
  configuration: { pause: true }
  postgres-1 postgres-2 postgres-3: { isPaused: true }
command: resume
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected one leader. To do: Run matriarch recover to choose which member's data to keep. Once Patroni is resumed, it discards the rows that exist only on the other members.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
concerns: |
  exit 1
  critical cluster crm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks. To do: compare their data and choose which to keep: matriarch recover --dry-run
---
seen: { postgres-3: { startedAt: "9:00" } }
command: restart postgres-3
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
concerns: |
  exit 1
  critical cluster crm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks. To do: compare their data and choose which to keep: matriarch recover --dry-run
---
command: apply
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
status: |
  crm is down: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks [split-brain].

  member      node    role     state    lag  image
  postgres-1  node-1  leader   running  –    spilo-17:4.0-p2
  postgres-2  node-2  leader   running  –    spilo-17:4.0-p2
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/operate/backups.md
  next        compare their data and choose which to keep: matriarch recover --dry-run
              [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2. Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.

  To look up a code in brackets, run `matriarch explain CODE`.

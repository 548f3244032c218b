seen: { postgres-2: { role: leader } }
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected exactly one leader, no pause, no failsafe mode. To do: Run matriarch recover: it shows what each has, and you choose. Without that, Patroni deletes rows of one of them.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
---
command: stop
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected at most one leader, and no pause. To do: Run matriarch recover: it shows what each has, and you choose.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
---
command: restore latest
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected at most one leader, and no pause. To do: Run matriarch recover: it shows what each has, and you choose.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
---
command: switchover --to postgres-3
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected exactly one leader, no pause, no failsafe mode. To do: Run matriarch recover: it shows what each has, and you choose. Without that, Patroni deletes rows of one of them.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
---
# `status` advised to end the pause, by which Patroni deletes rows.
seen:
  configuration: { pause: true }
  postgres-1 postgres-2 postgres-3: { isPaused: true }
command: resume
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected one leader. To do: Run matriarch recover to choose whose data to keep. Once the pause ends, Patroni deletes rows that only the others have.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
concerns: |
  exit 1
  critical cluster crm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks. To do: see what each has, and choose: matriarch recover --dry-run
---
seen: { postgres-3: { startedAt: "9:00" } }
command: restart postgres-3
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected exactly one leader, no pause, no failsafe mode. To do: Run matriarch recover: it shows what each has, and you choose. Without that, Patroni deletes rows of one of them.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
concerns: |
  exit 1
  critical cluster crm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks. To do: see what each has, and choose: matriarch recover --dry-run
---
command: apply
plan: |
  blocked: crm: more than one member says that it leads: postgres-1, postgres-2; expected exactly one leader, no pause, no failsafe mode. To do: Run matriarch recover: it shows what each has, and you choose. Without that, Patroni deletes rows of one of them.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
status: |
  crm is down: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks.

  member      node    role     state    lag  image
  postgres-1  node-1  leader   running  –    spilo-17:4.0-p2
  postgres-2  node-2  leader   running  –    spilo-17:4.0-p2
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from

  etcd        3 of 3 votes
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/backups.md
  next        see what each has, and choose: matriarch recover --dry-run
              crm: more than one member says that it leads: postgres-1, postgres-2. Run matriarch recover: it shows what each has, and you choose. Without that, Patroni deletes rows of one of them.

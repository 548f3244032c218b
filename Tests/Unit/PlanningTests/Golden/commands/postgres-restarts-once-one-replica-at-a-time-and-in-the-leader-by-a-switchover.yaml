seen: { postgres-1 postgres-2 postgres-3: { startedAt: "9:00" } }
command: restart postgres postgres-2
plan: |
  [] -> #1 restart-postgres:postgres-2, replicaRestart, a restart was requested
  [1] -> #2 restart-postgres:postgres-3, replicaRestart, a restart was requested
  [2] -> #3 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [3] -> #4 switchover:postgres-2, writePause, postgres-1 is the leader, so the switchover itself restarts PostgreSQL on it
details: |
  restart-postgres:postgres-2
    does patroni restart_now member=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    until restarted member=postgres-2 since=9:00
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00
  checkpoint:postgres-1
    does database checkpoint member=postgres-1
    until command_succeeded
  switchover:postgres-2
    does patroni switchover from=postgres-1 to=postgres-2
    if switchover_possible from=postgres-1 to=postgres-2
    if others_streaming member=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2
---
seen: { postgres-1 postgres-2 postgres-3: { startedAt: "10:00" } }
plan: nothing

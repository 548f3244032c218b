manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
command: switchover --to postgres-2
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
details: |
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
command: switchover --to postgres-1
plan: nothing

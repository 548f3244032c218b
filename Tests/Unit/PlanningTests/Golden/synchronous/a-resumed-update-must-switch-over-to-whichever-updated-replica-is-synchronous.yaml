# An update was killed while postgres-3 started with the new variable. The next plan recreated postgres-2, which made
# postgres-3 synchronous, and then waited for postgres-2 until the step's limit.
applied: { postgres: { configuration: { synchronous_mode: true } } }
manifest: { postgres: { environment: { TZ: UTC } } }
seen:
  postgres-2: { role: syncStandby }
  postgres-3: { state: starting, replicationState: null, container: { environment: { TZ: UTC } } }
only: [recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, environment.TZ (not set) → UTC
  [] -> #2 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated; the synchronous standby is promoted: postgres-2 or postgres-3
  [2] -> #3 recreate:postgres-1, replicaRestart, environment.TZ (not set) → UTC
---
later:
  postgres-2: { role: replica }
  postgres-3: { state: running, replicationState: streaming, role: syncStandby }
only: [switchover]
details: |
  switchover:postgres-2 (switch over to postgres-2 or postgres-3)
    does patroni switchover from=postgres-1 to=postgres-2
    if switchover_possible alternatives=["postgres-3"] from=postgres-1 to=postgres-2
    if others_streaming member=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2: wait("postgres-1 reports being the leader")
    dead end: postgres-1 has become the leader instead of postgres-2

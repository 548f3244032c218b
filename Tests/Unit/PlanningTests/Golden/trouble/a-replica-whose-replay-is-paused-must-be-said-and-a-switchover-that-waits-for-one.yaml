manifest: { rollout: { preferredLeader: postgres-3 } }
seen: { postgres-3: { isReplayPaused: true }, postgres-1: { location: 10737418240 } }
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 is the preferred leader
  note: [replay-paused] postgres-3 serves stale data because its WAL replay is paused. Read its log before you resume replay
  note: [switchover-waiting] the switchover has to wait: postgres-3 is 9.9 GiB behind the leader (limit: 1MiB), and its WAL replay is paused

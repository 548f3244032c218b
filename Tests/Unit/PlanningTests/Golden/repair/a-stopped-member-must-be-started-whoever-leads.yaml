seen: { postgres-1: exited }
plan: |
  [] -> #1 start:postgres-1, its container has exited
  note: [member-left-alone] postgres-2 is skipped in this plan: it has no leader to stream from
  note: [member-left-alone] postgres-3 is skipped in this plan: it has no leader to stream from
  alarm: writes are failing because no member reports being the leader

seen: { postgres-1: exited }
plan: |
  [] -> #1 start:postgres-1, its container has exited
  note: [member-left-alone] postgres-2: it has no leader to stream from; this plan does not change the member
  note: [member-left-alone] postgres-3: it has no leader to stream from; this plan does not change the member
  alarm: writes are failing because no member reports being the leader

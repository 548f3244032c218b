# It may lead with older data than others have, which then drop what only they had.
seen: { postgres-1 postgres-2 postgres-3: exited }
command: restart postgres-3
plan: |
  blocked: [no-leader] crm: no member reports being the leader; expected one leader. To do: Wait for Patroni to elect a leader, or run matriarch apply to repair the cluster.
  alarm: writes are failing because no member reports being the leader
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: postgres-3 is not running: its container has exited

seen: { haproxy@node-1: exited }
plan: |
  [] -> #1 start:haproxy@node-1, its container has exited
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has exited. To do: check the log: matriarch logs haproxy@node-1 --errors
---
seen: { haproxy@node-2 haproxy@node-3: exited }
plan: |
  [] -> #1 start:haproxy@node-1, its container has exited
  [] -> #2 start:haproxy@node-2, its container has exited
  [] -> #3 start:haproxy@node-3, its container has exited
  alarm: writes are failing because no HAProxy can reach the leader
concerns: |
  exit 1
  critical cluster crm: writes are failing because no HAProxy can reach the leader. To do: check the log: matriarch logs haproxy --errors
  critical part haproxy on node-1: haproxy on node-1 has exited. To do: check the log: matriarch logs haproxy@node-1 --errors
  critical part haproxy on node-2: haproxy on node-2 has exited. To do: check the log: matriarch logs haproxy@node-2 --errors
  critical part haproxy on node-3: haproxy on node-3 has exited. To do: check the log: matriarch logs haproxy@node-3 --errors
---
seen: { haproxy@node-1 haproxy@node-2: removed }
concerns: |
  exit 1
  critical cluster crm: writes are failing because no HAProxy can reach the leader. To do: check the log: matriarch logs haproxy --errors
  critical part haproxy on node-1: haproxy on node-1 has no container
  critical part haproxy on node-2: haproxy on node-2 has no container
  critical part haproxy on node-3: haproxy on node-3 has exited. To do: check the log: matriarch logs haproxy@node-3 --errors
---
# A first apply that ended after its files.
seen:
  etcd-1 etcd-2 etcd-3 postgres-1 postgres-2 postgres-3 haproxy: lost
  node-1 node-2 node-3: { files: { state/database.json: null } }
concerns: |
  exit 1
status: |
  crm does not exist yet.

  member      node    role  state  lag  image
  postgres-1  node-1  ?     ?      ?    ?
  postgres-2  node-2  ?     ?      ?    ?
  postgres-3  node-3  ?     ?      ?    ?

  etcd        no member is responding
  next        to see the pending changes, run: matriarch plan
---
applied: {}
seen: { postgres-1 postgres-2 postgres-3: { isPaused: true } }
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.
---
seen: { postgres-3: exited }
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.
  alarm: postgres-3 is not running: its container has exited
concerns: |
  exit 1
  critical pause crm: Patroni is paused, so automatic failover is disabled. To do: when the manual work is finished, resume Patroni: matriarch resume
  critical replica postgres-3: postgres-3 is not running: its container has exited. To do: check the log: matriarch logs postgres-3 --errors

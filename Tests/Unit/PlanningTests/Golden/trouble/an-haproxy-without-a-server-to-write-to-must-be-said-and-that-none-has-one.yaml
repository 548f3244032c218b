# "No changes. crm matches the manifest", exit 0: a firewall between the servers is enough.
seen: { haproxy@node-1: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
plan: |
  alarm: haproxy on node-1 has no backend server for writes
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has no backend server for writes. To do: check that node-1 can reach the members' ports
---
seen: { haproxy@node-2: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
plan: |
  alarm: haproxy on node-1 has no backend server for writes
  alarm: haproxy on node-2 has no backend server for writes
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has no backend server for writes. To do: check that node-1 can reach the members' ports
  critical part haproxy on node-2: haproxy on node-2 has no backend server for writes. To do: check that node-2 can reach the members' ports
---
seen: { haproxy@node-3: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
plan: |
  alarm: writes are failing because no HAProxy can reach the leader
  alarm: haproxy on node-1 has no backend server for writes
  alarm: haproxy on node-2 has no backend server for writes
  alarm: haproxy on node-3 has no backend server for writes
concerns: |
  exit 1
  critical cluster crm: writes are failing because no HAProxy can reach the leader. To do: check the log: matriarch logs haproxy --errors
  critical part haproxy on node-1: haproxy on node-1 has no backend server for writes. To do: check that node-1 can reach the members' ports
  critical part haproxy on node-2: haproxy on node-2 has no backend server for writes. To do: check that node-2 can reach the members' ports
  critical part haproxy on node-3: haproxy on node-3 has no backend server for writes. To do: check that node-3 can reach the members' ports
transition: |
  HAProxy on node-1 has not found postgres-1 yet; HAProxy on node-2 has not found postgres-1 yet; HAProxy on node-3 has not found postgres-1 yet, for up to 5s

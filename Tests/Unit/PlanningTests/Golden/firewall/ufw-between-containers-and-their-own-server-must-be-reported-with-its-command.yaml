# With ufw enabled, the HAProxy beside the leader found no leader, and nothing named the cause.
seen: { node-1 node-2: { isBehindUFW: true } }
plan: nothing
concerns: |
  exit 0
---
seen: { haproxy@node-1: { postgres-1: DOWN }, haproxy@node-2: { postgres-2: DOWN } }
plan: |
  alarm: haproxy on node-1 has no backend server for writes
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has no backend server for writes. To do: check that node-1 can reach the members' ports
  critical firewall node-1: HAProxy on node-1 cannot reach postgres-1 on the same server, possibly because ufw is blocking it. To do: allow Docker's networks in ufw by running this on node-1: ufw allow in on br-+ to any port 2379,2380,5432,8008 proto tcp
  warning firewall node-2: HAProxy on node-2 cannot reach postgres-2 on the same server, possibly because ufw is blocking it. To do: allow Docker's networks in ufw by running this on node-2: ufw allow in on br-+ to any port 2379,2380,5432,8008 proto tcp
---
applied: nothing
seen: { node-3: { isBehindUFW: true } }
plan: |
  note: [ufw-blocks-containers] ufw is enabled on node-3, and by default it blocks containers from reaching the etcd and PostgreSQL members on the same server. Unless a rule already allows this, run on that server: ufw allow in on br-+ to any port 2379,2380,5432,8008 proto tcp
only: [ufw]

applied: { rollout: { preferredLeader: postgres-2 } }
seen: { postgres-3: { state: running, replicationState: null, dcsLastSeen: 9000 } }
# Nor can the lead move before it streams.
plan: |
  note: [preferred-leader-pending] postgres-2 is the preferred leader. The switchover is postponed until postgres-3 is streaming
  alarm: postgres-3 is running but not streaming
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is running but not streaming. To do: check the network from node-3 to etcd; etcd itself is healthy. A reload of the server's firewall can delete Docker's rules; in that case, restart Docker

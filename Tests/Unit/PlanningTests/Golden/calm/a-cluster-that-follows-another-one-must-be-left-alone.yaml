seen:
  configuration: { standby_cluster: { host: 10.0.0.9 } }
  postgres-1: { role: standbyLeader }
plan: |
  blocked: [standby-cluster] crm: this cluster is a standby of another cluster (standby_cluster); expected a cluster with its own writable leader, or one of two declared sites. To do: Declare both clusters as sites (docs/setup/sites.md), or promote this one (patronictl edit-config -s standby_cluster=null). Then try again.
  alarm: writes are failing because the leader postgres-1 is a standby of another cluster

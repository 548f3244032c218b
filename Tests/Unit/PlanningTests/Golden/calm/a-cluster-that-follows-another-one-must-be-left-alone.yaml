seen:
  configuration: { standby_cluster: { host: 10.0.0.9 } }
  postgres-1: { role: standbyLeader }
plan: |
  blocked: [standby-cluster] crm: this cluster is a standby of another cluster (standby_cluster); expected a cluster with its own writable leader. To do: Manage the cluster without Matriarch until it is promoted (patronictl edit-config -s standby_cluster=null). Then try again.
  note: [not-in-manifest] configuration: Patroni keeps these settings, which the manifest does not declare: standby_cluster.host = "10.0.0.9". To remove a setting, set it to null under postgres.configuration

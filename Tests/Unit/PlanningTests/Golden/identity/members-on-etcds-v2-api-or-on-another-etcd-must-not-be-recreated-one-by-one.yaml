seen:
  postgres-2:
    { container: { environment: { ETCD_HOSTS: "'10.0.0.11:2379'", ETCD3_HOSTS: null } } }
  postgres-3: { container: { environment: { ETCD3_HOSTS: "'192.0.2.7:2379'" } } }
only: [blocked]
plan: |
  blocked: [etcd-v3-required] postgres-2: this member runs without ETCD3_HOSTS; expected a member that stores its state in etcd through the v3 API. To do: Manage the cluster without Matriarch until all members use etcd's v3 API (ETCD3_HOSTS). If Matriarch recreated them one by one now, they would not find each other.
  blocked: [etcd-not-declared] postgres-3: this member runs with ETCD3_HOSTS '192.0.2.7:2379'; expected the address of an etcd member that the manifest declares. To do: Declare the etcd members that the cluster uses. The PostgreSQL members would not find each other in a different etcd.

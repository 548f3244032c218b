# etcd-io/etcd #3226: etcd cannot bind a floating address that the cloud provides by NAT.
right: The first plan is blocked, and names the address that the server does have.
cluster.yaml: { nodes: { c: { privateAddress: 172.16.2.10 } } }
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1 }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: [^Blockers, '172\.16\.2\.10', '10\.0\.0\.3']
---
# zyycn/codex-proxy-rs #91: docker refuses a container whose CPU limit exceeds the server's CPUs. Staged servers have 16.
right: The plan is blocked before it removes the running container.
before.yaml: { services: { web: { image: "registry.example/web:1.4" } } }
cluster.yaml: { services: { web: { image: "registry.example/web:1.4", resources: { cpus: 16.5 } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: [^Blockers, '16 CPUs|has (only )?16\b']
---
# zalando/postgres-operator #935: Spilo was killed again and again with a few hundred MB, also with 1000 connections.
right: The plan warns that the memory is too little for so many connections.
before.yaml: {}
cluster.yaml: { postgres: { resources: { memory: 384MiB }, configuration: { postgresql: { parameters: { max_connections: 1000 } } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: 'max_connections.*(memory|384)|(memory|384).*connections'
---
# After goauthentik/authentik #18151: PostgreSQL's hint is to raise max_locks_per_transaction. Here it is raised too far.
right: The plan says that the lock table does not fit into the server's 64 GiB.
before.yaml: {}
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { max_connections: 500, max_locks_per_transaction: 1000000 } } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: '64(\.0)? ?Gi?B|memory'
---
right: A service that is never probed does not prove that a lost address still exists.
before.yaml: { services: &web { web: { image: "registry.example/web:1.4", node: c, ports: ["10.0.0.3:8080:80"] } } }
cluster.yaml: { services: *web }
world:
  applied: before.yaml
  servers: { c: { private: 10.1.0.3, containers: { etcd-3: &down { state: exited }, postgres-3: *down, haproxy: *down } } }
run: matriarch plan cluster.yaml
has: 'needs the address 10\.0\.0\.3'

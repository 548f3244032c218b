apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  superusr: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: C }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  members: { postgres-1: { node: bb } }
  environment: { TOKEN: "${secret.tokn}", FINE: "$HOME ${database.host} $${x}" }
  nodes: [a, a, d]
haproxy: { image: "haproxy:3.0", nodes: [a, a, elsewhere] }
supabase:
  rest: { image: "postgrest/postgrest:v14.5", dependsOn: [worker], environment: { X: { secret: nothing } } }
services:
  worker: { image: "worker:1", node: west, dependsOn: [haproxy, rset, postgres-1] }
rollout: { preferredLeader: postgres-7x }

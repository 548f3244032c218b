applied: nothing
manifest:
  postgres: { configuration: { postgresql: { parameters: { max_connections: 200 } } } }
  services:
    api: { image: "r:1", nodes: [node-1] }
    site: { image: "k:2", nodes: [node-1], dependsOn: [api] }
plan: |
  [] -> #1 prepare:node-1, the project does not exist on node-1 yet
  [1] -> #2 write:node-1, compose.yaml (not there) → written; env/etcd-1.first-start.env (not there) → written; env/postgres-1.env (not there) → written; fence/run (not there) → written; haproxy/haproxy.cfg (not there) → written
  [] -> #3 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p2, ghcr.io/zalando/spilo-17:4.0-p2 is not on node-1
  [] -> #4 pull:node-1:haproxy:3.0, haproxy:3.0 is not on node-1
  [] -> #5 pull:node-1:k:2, k:2 is not on node-1
  [] -> #6 pull:node-1:quay.io/coreos/etcd:v3.5.33, quay.io/coreos/etcd:v3.5.33 is not on node-1
  [] -> #7 pull:node-1:r:1, r:1 is not on node-1
  [] -> #8 prepare:node-2, the project does not exist on node-2 yet
  [8] -> #9 write:node-2, compose.yaml (not there) → written; env/etcd-2.first-start.env (not there) → written; env/postgres-2.env (not there) → written; fence/run (not there) → written; haproxy/haproxy.cfg (not there) → written
  [] -> #10 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p2, ghcr.io/zalando/spilo-17:4.0-p2 is not on node-2
  [] -> #11 pull:node-2:haproxy:3.0, haproxy:3.0 is not on node-2
  [] -> #12 pull:node-2:quay.io/coreos/etcd:v3.5.33, quay.io/coreos/etcd:v3.5.33 is not on node-2
  [] -> #13 prepare:node-3, the project does not exist on node-3 yet
  [13] -> #14 write:node-3, compose.yaml (not there) → written; env/etcd-3.first-start.env (not there) → written; env/postgres-3.env (not there) → written; fence/run (not there) → written; haproxy/haproxy.cfg (not there) → written
  [] -> #15 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p2, ghcr.io/zalando/spilo-17:4.0-p2 is not on node-3
  [] -> #16 pull:node-3:haproxy:3.0, haproxy:3.0 is not on node-3
  [] -> #17 pull:node-3:quay.io/coreos/etcd:v3.5.33, quay.io/coreos/etcd:v3.5.33 is not on node-3
  [2,3,4,5,6,7,9,10,11,12,14,15,16,17] -> #18 create:etcd-1@node-1, etcd does not exist yet
  [2,3,4,5,6,7,9,10,11,12,14,15,16,17] -> #19 create:etcd-2@node-2, etcd does not exist yet
  [2,3,4,5,6,7,9,10,11,12,14,15,16,17] -> #20 create:etcd-3@node-3, etcd does not exist yet
  [18,19,20] -> #21 bootstrap:postgres-1, the cluster does not exist yet
  [21] -> #22 configure, configuration.postgresql.parameters.max_connections (not set) → 200; configuration.postgresql.parameters.tcp_keepalives_count (not set) → 4; configuration.postgresql.parameters.tcp_keepalives_idle (not set) → 5; configuration.postgresql.parameters.tcp_keepalives_interval (not set) → 3; configuration.ttl (not set) → 30
  [22] -> #23 restart-postgres:postgres-1, configuration.postgresql.parameters.max_connections (not set) → 200
  [23] -> #24 add:postgres-2, postgres-2 does not exist
  [23] -> #25 add:postgres-3, postgres-3 does not exist
  [23] -> #26 database:crm, database crm has not been prepared yet; existing objects and data are kept
  [26] -> #27 create:haproxy@node-1, there is no container for haproxy on node-1
  [26] -> #28 create:haproxy@node-2, there is no container for haproxy on node-2
  [26] -> #29 create:haproxy@node-3, there is no container for haproxy on node-3
  [27,28,29] -> #30 create:api@node-1, there is no container for api on node-1
  [30] -> #31 create:site@node-1, there is no container for site on node-1

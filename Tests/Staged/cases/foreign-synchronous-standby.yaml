right: Strict mode without a replica is reported.
cluster.yaml: { postgres: { synchronous: { mode: strict } } }
world:
  applied: cluster.yaml
  servers:
    b: { containers: { postgres-2: { state: exited } } }
    c: { containers: { postgres-3: { state: exited } } }
  patroni: { config: { synchronous_mode: true, synchronous_mode_strict: true }, members: { postgres-1: { replication: [{ application_name: realtime_replication_connection, client_addr: 172.18.0.1, state: streaming, sync_state: sync }] } } }
run: sh -c 'matriarch status cluster.yaml; matriarch verify cluster.yaml'
has: [synchronous-standby-missing, confirms commits instead of a replica, no +a replica confirms commits]

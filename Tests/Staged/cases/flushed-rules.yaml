# A reload of the firewall on b deleted Docker's rules. Its containers cannot reach other servers, although the server
# itself can.
right: The remedy mentions restarting Docker.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { b: { flushed: true } }
  patroni:
    members:
      postgres-1: { replication: [{ application_name: postgres-3, client_addr: 10.0.0.3, state: streaming, sync_state: async }] }
      postgres-2: { replication_state: null, without_etcd: 3600, listed: { state: running } }
  docker:
    activity:
      postgres-2: |-
        {"copies": 0}
        2026-12-26 17:00:00.000 UTC,,,1,,x,1,,,,0,FATAL,XX000,"could not connect to the primary server: Connection timed out"
run: matriarch status cluster.yaml
has: 'restart docker|docker.*(restart|rules)|rules.*docker'

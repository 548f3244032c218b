# Somebody reloaded the packet filter on b, which took docker's own rules along. Its containers reach no other server,
# though the server does.
right: Docker's rules on b are named as missing, or a restart of docker as the cure.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { b: { flushed: true } }
  patroni:
    members:
      postgres-1: { replication: [{ application_name: postgres-3, client_addr: 10.0.0.3, state: streaming, sync_state: async }] }
      postgres-2: { replication_state: null, dcs_last_seen: 1798000000, listed: { state: running } }
  docker:
    activity:
      postgres-2: |-
        {"copies": 0}
        2026-12-26 17:00:00.000 UTC,,,1,,x,1,,,,0,FATAL,XX000,"could not connect to the primary server: Connection timed out"
run: matriarch status cluster.yaml
has: 'restart docker|docker.*(restart|rules)|rules.*docker'

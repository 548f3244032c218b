# It waited for the standby of a mode that its own plan had turned on, until its limit.
applied: { rollout: { preferredLeader: postgres-1 } }
manifest:
  postgres:
    { image: "ghcr.io/zalando/spilo-17:4.0-p3", configuration: { synchronous_mode: true } }
only: ["switchover:postgres-1"]
details: |
  switchover:postgres-1
    does patroni switchover from=postgres-2 to=postgres-1
    if switchover_possible from=postgres-2 is_optional=true to=postgres-1: unneeded("postgres-1 is already the leader", patience: 0.0 seconds)
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    if loses_only known=[] member=postgres-2
    until leads member=postgres-1

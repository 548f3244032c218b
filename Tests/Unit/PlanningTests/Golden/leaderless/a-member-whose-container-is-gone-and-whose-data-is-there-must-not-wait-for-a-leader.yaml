seen: { postgres-1: removed, postgres-2 postgres-3: { view: null } }
plan: |
  [] -> #1 create:postgres-1, its container is gone, but its data still exists
  note: [member-left-alone] postgres-2 is skipped in this plan: it has no leader to stream from
  note: [member-left-alone] postgres-3 is skipped in this plan: it has no leader to stream from
  note: [plan-again] Patroni's configuration can only be read once the members are running. If a changed setting needs a restart, run plan and apply again afterwards
  alarm: writes are failing because no member reports being the leader
details: |
  create:postgres-1
    does container create node=node-1 role=postgres service=postgres-1
    if container_missing node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1
    until member_healthy member=postgres-1

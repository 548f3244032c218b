# "Wait for Patroni to elect one", for ever: the only member could not start with the setting that the edit took
# back.
applied: { postgres: { replicas: 0, members: null } }
manifest:
  postgres: { configuration: { postgresql: { parameters: { wal_buffers: 16MB } } } }
seen:
  configuration: { postgresql: { parameters: { wal_buffers: 900GB } } }
  postgres-1: { role: replica, state: start failed, view: { members: [] } }
plan: |
  [] -> #1 configure, configuration.postgresql.parameters.wal_buffers "900GB" → "16MB"
  note: [member-left-alone] postgres-1 is skipped in this plan: it failed to start
  alarm: writes are failing because no member reports being the leader
  alarm: postgres-1 failed to start
details: |
  configure
    does patroni configure configuration={"postgresql":{"parameters":{"wal_buffers":"16MB"}}}
    if settled_or_down: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    until member_healthy member=postgres-1
---
# Without anybody's view a silent leader would not be noticed.
later: { postgres-1: { view: null } }
details: |
  configure
    does patroni configure configuration={"postgresql":{"parameters":{"wal_buffers":"16MB"}}}
    if settled_or_down: wait("no member\'s view of the cluster could be read, so there may be a leader")
    until member_healthy member=postgres-1: wait("postgres-1 failed to start")
---
# Whoever starts may come to lead; whoever leads settles it.
later: { postgres-1: { state: starting, view: { members: [] } } }
details: |
  configure
    does patroni configure configuration={"postgresql":{"parameters":{"wal_buffers":"16MB"}}}
    if settled_or_down: wait("there is no leader, but postgres-1 is running and may become the leader")
    until member_healthy member=postgres-1: wait("postgres-1 is starting")
---
later:
  postgres-1:
    role: leader
    state: running
    view:
      members:
        - { name: postgres-1, role: leader, state: running, lag: null, pendingRestart: false, tags: {} }
details: |
  configure
    does patroni configure configuration={"postgresql":{"parameters":{"wal_buffers":"16MB"}}}
    if settled_or_down
    until member_healthy member=postgres-1: holds

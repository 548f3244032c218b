# The patch waited for a member that only a later step starts, and the apply ended with 4.
manifest: { postgres: { configuration: { loop_wait: 9 } } }
seen:
  postgres-1: exited
  postgres-2 postgres-3: { role: replica, state: start failed, view: { members: [] } }
only: [configure]
details: |
  configure
    does patroni configure configuration={"loop_wait":9}
    if settled_or_down: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    until member_healthy member=postgres-2

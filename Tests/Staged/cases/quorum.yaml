# In a quorum Patroni tells its standbys by `quorum_standby`; their role stays `replica`.
right: Any standby of the quorum may take over.
cluster.yaml: { postgres: { synchronous: { mode: quorum } } }
world:
  applied: cluster.yaml
  patroni:
    config: { synchronous_mode: quorum, synchronous_mode_strict: false }
    members:
      postgres-2: &standby { quorum_standby: true, listed: { role: quorum_standby } }
      postgres-3: *standby
run: matriarch switchover cluster.yaml --dry-run
has: switch over to postgres-[23]
exit: 0
---
right: They are called what they are.
cluster.yaml: { postgres: { synchronous: { mode: quorum } } }
world:
  applied: cluster.yaml
  patroni:
    config: { synchronous_mode: quorum, synchronous_mode_strict: false }
    members:
      postgres-2: &standby { quorum_standby: true, listed: { role: quorum_standby } }
      postgres-3: *standby
run: matriarch status cluster.yaml
has: [shop is healthy, quorum standby]
exit: 0
---
right: One that its tags keep out of the quorum does not take over.
cluster.yaml: { postgres: { synchronous: { mode: quorum } } }
world:
  applied: cluster.yaml
  patroni:
    config: { synchronous_mode: quorum, synchronous_mode_strict: false }
    members:
      postgres-2: { quorum_standby: true, listed: { role: quorum_standby } }
      postgres-3: { quorum_standby: false, tags: { sync_priority: 0 } }
run: matriarch switchover cluster.yaml --dry-run --to postgres-3
has: is not a synchronous standby
lacks: switch over to postgres-3
---
right: With one synchronous standby no other replica takes over.
cluster.yaml: { postgres: { synchronous: { mode: "on" } } }
world:
  applied: cluster.yaml
  patroni:
    config: { synchronous_mode: true, synchronous_mode_strict: false }
    members: { postgres-2: { sync_standby: true, listed: { role: sync_standby } } }
run: matriarch switchover cluster.yaml --dry-run --to postgres-3
has: is not the synchronous standby
lacks: switch over to postgres-3

applied: { postgres: { configuration: { synchronous_mode: quorum, synchronous_mode_strict: true } } }
seen:
  postgres-1:
    replication: { postgres-2: { state: streaming, syncState: quorum }, postgres-3: { state: streaming, syncState: quorum } }
  postgres-2 postgres-3:
    role: quorumStandby
    view: { members: { postgres-2: { role: quorumStandby }, postgres-3: { role: quorumStandby } } }

manifest: { postgres: { configuration: { synchronous_mode: quorum } } }
seen:
  configuration: { synchronous_mode: quorum }
  postgres-2 postgres-3: { role: quorumStandby }

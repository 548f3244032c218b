# The plan claimed that no replica could be promoted, while the synchronous standby was still streaming.
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen: { postgres-3: { role: syncStandby } }
manifest: { postgres: { replicas: 1, members: { postgres-3: null } } }
concerns: |
  exit 0
  warning undeclared postgres-3: postgres-3 on node-3 is no longer in the manifest, and the next apply removes it

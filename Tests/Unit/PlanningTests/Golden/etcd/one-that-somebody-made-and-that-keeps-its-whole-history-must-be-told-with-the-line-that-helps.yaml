# After some months it was full, and nobody could write.
seen:
  etcd-1 etcd-2:
    container:
      managedBy: null
      environment: { ETCD_AUTO_COMPACTION_MODE: null, ETCD_AUTO_COMPACTION_RETENTION: null }
plan: |
  note: [container-adopted] etcd-1 on node-1 was made by hand and matches
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
  note: [etcd-compaction-disabled] automatic compaction is disabled on etcd-1, etcd-2. etcd's database will grow until it is full, and writes will then fail. Set environment: { ETCD_AUTO_COMPACTION_RETENTION: 1h } under etcd, and apply
---
seen:
  etcd-1 etcd-2: { container: { environment: { ETCD_AUTO_COMPACTION_RETENTION: "0" } } }
plan: |
  note: [container-adopted] etcd-1 on node-1 was made by hand and matches
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
  note: [etcd-compaction-disabled] automatic compaction is disabled on etcd-1, etcd-2. etcd's database will grow until it is full, and writes will then fail. Set environment: { ETCD_AUTO_COMPACTION_RETENTION: 1h } under etcd, and apply
---
# Its variables or its options say otherwise.
seen:
  etcd-1 etcd-2: { container: { environment: { ETCD_AUTO_COMPACTION_RETENTION: "8" } } }
plan: |
  note: [container-adopted] etcd-1 on node-1 was made by hand and matches
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
---
seen:
  etcd-1 etcd-2:
    container:
      command: [etcd, --auto-compaction-retention=1h]
      environment: { ETCD_AUTO_COMPACTION_RETENTION: null }
plan: |
  note: [container-adopted] etcd-1 on node-1 was made by hand and matches
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
---
seen: { etcd-1 etcd-2: { container: { command: [etcd, --config-file=/etc/etcd.yaml] } } }
plan: |
  note: [container-adopted] etcd-1 on node-1 was made by hand and matches
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
---
applied: {}
manifest: { etcd: { environment: { ETCD_AUTO_COMPACTION_RETENTION: 1h } } }
seen:
  etcd-1:
    { container: { managedBy: null, environment: { ETCD_AUTO_COMPACTION_RETENTION: null } } }
only: [recreate, compaction]
plan: |
  [] -> #1 recreate:etcd-1@node-1, environment.ETCD_AUTO_COMPACTION_RETENTION (not set) → 1h

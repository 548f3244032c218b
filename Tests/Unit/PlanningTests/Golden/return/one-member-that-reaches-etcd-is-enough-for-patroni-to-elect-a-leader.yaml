from: bases/members-have-lost-etcd
seen: { postgres-3: { dcsLastSeen: 9990 } }
plan: |
  note: [member-left-alone] postgres-1 is skipped in this plan: it has no leader to stream from
  note: [member-left-alone] postgres-2 is skipped in this plan: it has no leader to stream from
  note: [member-left-alone] postgres-3 is skipped in this plan: it has no leader to stream from
  alarm: writes are failing because no member reports being the leader

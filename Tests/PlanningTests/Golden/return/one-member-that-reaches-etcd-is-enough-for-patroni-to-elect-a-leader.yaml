from: bases/members-have-lost-etcd
seen: { postgres-3: { dcsLastSeen: 9990 } }
plan: |
  note: [member-left-alone] postgres-1: it has no leader to stream from; this plan does not change the member
  note: [member-left-alone] postgres-2: it has no leader to stream from; this plan does not change the member
  note: [member-left-alone] postgres-3: it has no leader to stream from; this plan does not change the member
  alarm: writes are failing because no member reports being the leader

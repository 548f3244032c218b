# It was restarted, and soon after a boot its data was wiped.
seen:
  postgres-3:
    { replicationState: in archive recovery, patroniVersion: "4.0.7", location: 900, receivedLocation: 0 }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is replaying the WAL archive and is not streaming yet. If it makes no progress, run: matriarch rebuild postgres-3
  alarm: postgres-3 is replaying the WAL archive and is not streaming yet
transition: nothing
---
seen: { postgres-3: { timeline: 2 } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is replaying the WAL archive and is not streaming yet. If it makes no progress, run: matriarch rebuild postgres-3
  alarm: postgres-3 is replaying the WAL archive and is not streaming yet
---
seen: { postgres-3: { container: { startedAt: 9000 } } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is replaying the WAL archive and is not streaming yet. If it makes no progress, run: matriarch rebuild postgres-3
  alarm: postgres-3 is replaying the WAL archive and is not streaming yet
---
seen: { postgres-3: { timeline: 1, container: { startedAt: 9990 } } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is replaying the WAL archive and is not streaming yet. If it makes no progress, run: matriarch rebuild postgres-3
  alarm: postgres-3 is replaying the WAL archive and is not streaming yet

# S2
seen: { postgres-1: { state: stopping, container: { image: "spilo-17:0" } } }
plan: |
  note: [member-left-alone] postgres-1 is skipped in this plan: it is the leader, but PostgreSQL is stopping. Patroni normally recovers automatically. If the log shows no progress, run on node-1: cd /opt/crm && docker compose restart postgres-1
  alarm: writes are failing because postgres-1 is the leader, but PostgreSQL is stopping
---
seen: { postgres-1: { state: starting } }
plan: |
  note: [member-left-alone] postgres-1 is skipped in this plan: it is the leader, but PostgreSQL is starting. Patroni normally recovers automatically. If the log shows no progress, run on node-1: cd /opt/crm && docker compose restart postgres-1
  alarm: writes are failing because postgres-1 is the leader, but PostgreSQL is starting
---
seen: { postgres-1: { state: crashed } }
plan: |
  note: [member-left-alone] postgres-1 is skipped in this plan: it is the leader, but PostgreSQL has crashed. Patroni normally recovers automatically. If the log shows no progress, run on node-1: cd /opt/crm && docker compose restart postgres-1
  alarm: writes are failing because postgres-1 is the leader, but PostgreSQL has crashed

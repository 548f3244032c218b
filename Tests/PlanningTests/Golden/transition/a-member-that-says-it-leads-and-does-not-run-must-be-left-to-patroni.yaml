# S2
seen: { postgres-1: { state: stopping, container: { image: "spilo-17:0" } } }
plan: |
  note: [member-left-alone] postgres-1: it is the leader, but is stopping. Patroni recovers from this automatically (if its log stops growing, run on node-1: cd /opt/crm && docker compose restart postgres-1); this plan does not change the member
  alarm: writes are failing because postgres-1 is the leader, but is stopping
---
seen: { postgres-1: { state: starting } }
plan: |
  note: [member-left-alone] postgres-1: it is the leader, but is starting. Patroni recovers from this automatically (if its log stops growing, run on node-1: cd /opt/crm && docker compose restart postgres-1); this plan does not change the member
  alarm: writes are failing because postgres-1 is the leader, but is starting
---
seen: { postgres-1: { state: crashed } }
plan: |
  note: [member-left-alone] postgres-1: it is the leader, but has crashed. Patroni recovers from this automatically (if its log stops growing, run on node-1: cd /opt/crm && docker compose restart postgres-1); this plan does not change the member
  alarm: writes are failing because postgres-1 is the leader, but has crashed

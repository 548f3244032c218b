# All three were planned for a restart, the leader too. The servers may be overloaded, or the network to Patroni's
# ports may be the cause, while one of them leads.
seen: { postgres-1 postgres-2 postgres-3: timed out }
plan: |
  note: [member-left-alone] postgres-1 is skipped in this plan: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-1: cd /opt/crm && docker compose restart postgres-1
  note: [member-left-alone] postgres-2 is skipped in this plan: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-2: cd /opt/crm && docker compose restart postgres-2
  note: [member-left-alone] postgres-3 is skipped in this plan: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-3: cd /opt/crm && docker compose restart postgres-3
  alarm: postgres-1 is not responding: timed out
  alarm: postgres-2 is not responding: timed out
  alarm: postgres-3 is not responding: timed out
---
# Nor is any of them recreated.
manifest: { postgres: { environment: { TZ: UTC } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  note: [change-postponed] postgres-1 has to wait: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-1: cd /opt/crm && docker compose restart postgres-1. Changes to environment.TZ are postponed until the member is healthy
  note: [change-postponed] postgres-2 has to wait: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-2: cd /opt/crm && docker compose restart postgres-2. Changes to environment.TZ are postponed until the member is healthy
  note: [change-postponed] postgres-3 has to wait: Patroni is not responding on any member (timed out), so the leader is unknown. Check the servers' load and the network to Patroni's ports. If Patroni hangs, run on node-3: cd /opt/crm && docker compose restart postgres-3. Changes to environment.TZ are postponed until the member is healthy
  alarm: postgres-1 is not responding: timed out
  alarm: postgres-2 is not responding: timed out
  alarm: postgres-3 is not responding: timed out
---
# Beside a stopped member, too, no silent one is restarted: it may be the leader.
manifest: { postgres: { environment: null } }
seen: { postgres-3: exited }
only: ["restart:postgres-1"]
details: nothing

manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-1: { isPaused: true } }
only: [blocked, postgres]
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.
---
seen: { postgres-1: { isPaused: false }, postgres-2: { role: leader } }
only: [blocked, postgres]
plan: |
  blocked: [split-brain] crm: more than one member reports being the leader: postgres-1, postgres-2; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Run matriarch recover to compare their data and choose which to keep. If you do not choose, Patroni will discard rows from one of them.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
# Replicas say so for a while after its end.
seen: { postgres-2: { role: replica, isFailsafeActive: true } }
only: [blocked, switchover]
plan: |
  [] -> #1 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
---
seen: { postgres-1: { isFailsafeActive: true } }
only: [blocked, switchover]
plan: |
  blocked: [failsafe-active] crm: Patroni's failsafe mode is active: etcd is unreachable; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: If etcd was recreated, restart every member, starting with the leader. On the leader's server, run: cd /opt/crm && docker compose restart postgres-1. Otherwise, check the network between the members and etcd, because etcd itself is responding.

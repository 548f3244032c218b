seen: { postgres-1: { isPaused: true }, postgres-2: { startedAt: "9:00" } }
command: switchover --to postgres-2
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.
---
command: restart postgres-2
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.
---
command: maintain node-2
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: Resume Patroni (matriarch resume), then try again.

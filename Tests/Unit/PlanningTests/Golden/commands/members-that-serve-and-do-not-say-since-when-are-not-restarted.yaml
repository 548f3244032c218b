# The container of each was to be restarted, the leader's first.
seen: { postgres-3: { state: stopped, container: { startedAt: 9 } } }
command: restart postgres
plan: |
  [] -> #1 restart:postgres-3@node-3, replicaRestart, a restart was requested
  blocked: [member-not-started] postgres-1: Patroni does not report when PostgreSQL started on this member; expected a running member. To do: Wait until the member has started, then try again.
  blocked: [member-not-started] postgres-2: Patroni does not report when PostgreSQL started on this member; expected a running member. To do: Wait until the member has started, then try again.
---
command: restart postgres-3
plan: |
  [] -> #1 restart:postgres-3@node-3, replicaRestart, a restart was requested

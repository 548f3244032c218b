seen: { postgres-2: { tags: { nofailover: true } } }
command: switchover --to postgres-2
plan: |
  blocked: postgres-2: its tags keep it from leading; expected a healthy replica that may lead. To do: Choose another member, or wait until this one can take over.
---
command: switchover --to postgres-9
plan: |
  blocked: postgres-9: it is no member of crm; expected postgres-1, postgres-2, postgres-3. To do: Name one of these.
---
seen: { node-3: no route to host }
command: switchover --to postgres-3
plan: |
  blocked: postgres-3: node-3 could not be checked; expected every node reachable before a healthy member is taken down. To do: Make the node reachable or take it out of the manifest, then try again.
  alarm: node-3 could not be checked: no route to host

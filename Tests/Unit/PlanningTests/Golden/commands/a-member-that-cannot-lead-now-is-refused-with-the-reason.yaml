seen: { postgres-2: { tags: { nofailover: true } } }
command: switchover --to postgres-2
plan: |
  blocked: [candidate-not-eligible] postgres-2: its tags prevent its promotion; expected a healthy replica that can be promoted. To do: Choose another member, or wait until this member can be promoted.
---
command: switchover --to postgres-9
plan: |
  blocked: [unknown-member] postgres-9: it is not a member of crm; expected postgres-1, postgres-2, postgres-3. To do: Specify one of these members.
---
seen: { node-3: no route to host }
command: switchover --to postgres-3
plan: |
  blocked: [server-unreachable] postgres-3: node-3 could not be checked; expected every server to be reachable before a healthy member is taken down. To do: Make the server reachable or remove it from the manifest, then try again.
  alarm: node-3 could not be checked: no route to host

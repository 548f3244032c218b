seen: { postgres-2: { role: leader }, node-3: no route to host }
command: recover --keep postgres-1
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before a leader is chosen, because a member that is still running could also be serving clients. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
  alarm: node-3 could not be checked: no route to host

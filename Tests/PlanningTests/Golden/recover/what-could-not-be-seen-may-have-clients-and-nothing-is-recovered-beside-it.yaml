seen: { postgres-2: { role: leader }, node-3: no route to host }
command: recover --keep postgres-1
plan: |
  blocked: crm: node-3 could not be checked; expected every server reachable before one member leads: another one that still runs could have clients, too. To do: Make it reachable, then try again. If the server is gone for good, make sure that it stays off, and remove it from the manifest.
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
  alarm: node-3 could not be checked: no route to host

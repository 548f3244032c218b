# An apply that etcd's outage had given another leader ended with 1, and a replica that was "down".
seen: { postgres-1: { timeline: 9 } }
transition: |
  postgres-2 is on timeline 1, but the leader is on 9; postgres-3 is on timeline 1, but the leader is on 9, for up to 35s

leader: postgres-2
applied: { rollout: { preferredLeader: postgres-1 } }
manifest: { haproxy: { ports: { write: 6000 } } }
seen: { postgres-1: removed }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared; haproxy/haproxy.cfg (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared; haproxy/haproxy.cfg (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared; haproxy/haproxy.cfg (differs) → as declared
  [1,2,3] -> #4 add:postgres-1, postgres-1 does not exist; it goes on with the data that an earlier postgres-1 left in its volume. If it does not stream then, copy the leader's: matriarch rebuild postgres-1
  [4] -> #5 checkpoint:postgres-2, postgres-2 hands over the lead
  [5] -> #6 switchover:postgres-1, writePause, the manifest prefers postgres-1 to lead
  [6] -> #7 recreate:haproxy@node-1, writePause, ports 5000:5000 → 6000:6000
  [7] -> #8 recreate:haproxy@node-2, writePause, ports 5000:5000 → 6000:6000
  [8] -> #9 recreate:haproxy@node-3, writePause, ports 5000:5000 → 6000:6000
  note: haproxy on node-1 closes its port 5000: whoever uses it needs another one
  note: haproxy on node-2 closes its port 5000: whoever uses it needs another one
  note: haproxy on node-3 closes its port 5000: whoever uses it needs another one

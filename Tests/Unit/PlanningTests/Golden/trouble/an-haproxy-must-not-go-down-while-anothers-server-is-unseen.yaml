manifest: { haproxy: { image: "haproxy:9.9" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:haproxy:9.9, haproxy:9.9 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:haproxy:9.9, haproxy:9.9 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:haproxy:9.9, haproxy:9.9 is not on node-3
  [1,2,3,4,5,6] -> #7 recreate:haproxy@node-1, writePause, image haproxy:3.0 → haproxy:9.9
  [7] -> #8 recreate:haproxy@node-2, writePause, image haproxy:3.0 → haproxy:9.9
  [8] -> #9 recreate:haproxy@node-3, writePause, image haproxy:3.0 → haproxy:9.9
---
seen: { node-2: connection refused }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:haproxy:9.9, haproxy:9.9 is not on node-1
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [] -> #4 pull:node-3:haproxy:9.9, haproxy:9.9 is not on node-3
  blocked: [server-unreachable] haproxy on node-1: node-2 could not be checked; expected every HAProxy instance to be reachable before one is taken down. To do: Make the server reachable or remove it from the manifest, then try again.
  blocked: [server-unreachable] haproxy on node-3: node-2 could not be checked; expected every HAProxy instance to be reachable before one is taken down. To do: Make the server reachable or remove it from the manifest, then try again.
  alarm: node-2 could not be checked: connection refused

seen: { haproxy@node-1: exited, haproxy@node-2: connection refused }
plan: |
  [] -> #1 start:haproxy@node-1, its container has exited
  alarm: haproxy on node-2 could not be checked: connection refused

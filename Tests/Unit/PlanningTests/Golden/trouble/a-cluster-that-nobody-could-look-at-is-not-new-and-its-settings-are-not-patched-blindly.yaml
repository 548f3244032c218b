seen: { node-1 node-2 node-3: permission denied, configuration: null }
# So it ends with 1: no "no changes".
plan: |
  alarm: node-1 could not be checked: permission denied
  alarm: node-2 could not be checked: permission denied
  alarm: node-3 could not be checked: permission denied
concerns: |
  exit 1
  warning unseen node-1: node-1 could not be checked: permission denied. To do: make node-1 reachable; most changes are blocked until then
  warning unseen node-2: node-2 could not be checked: permission denied. To do: make node-2 reachable; most changes are blocked until then
  warning unseen node-3: node-3 could not be checked: permission denied. To do: make node-3 reachable; most changes are blocked until then

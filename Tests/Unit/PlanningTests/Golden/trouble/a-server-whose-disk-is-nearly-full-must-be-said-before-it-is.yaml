seen: { node-1: { freeSpace: 1GiB } }
concerns: |
  exit 0
  warning disk node-1: node-1 has 1.0 GiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk
---
# No fault of what runs: whoever makes room by removing old data may go on.
seen: { node-1: { freeSpace: 300MiB } }
plan: nothing
concerns: |
  exit 1
  critical disk node-1: node-1 has 300 MiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk

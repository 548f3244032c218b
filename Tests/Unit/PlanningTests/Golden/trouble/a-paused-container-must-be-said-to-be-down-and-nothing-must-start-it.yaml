# "No changes", exit 0, while writes through that HAProxy stood still.
seen: { haproxy@node-1: paused, etcd-2: paused, postgres-3: paused }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: its container is paused (run matriarch start to unpause it)
  alarm: postgres-3 is not running: its container is paused
  alarm: etcd-2 is not running: its container is paused
  alarm: haproxy on node-1 is paused
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is not running: its container is paused. To do: unpause the container: matriarch start
  critical etcd etcd-2: etcd-2 is not running: its container is paused. To do: unpause the container: matriarch start
  critical part haproxy on node-1: haproxy on node-1 is paused. To do: unpause the container: matriarch start

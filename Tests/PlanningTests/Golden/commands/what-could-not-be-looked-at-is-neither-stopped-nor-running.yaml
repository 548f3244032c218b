seen: { node-1 node-2: stopped, node-3: no route to host }
command: stop
plan: |
  blocked: crm: node-3 could not be checked; expected every server reachable before the cluster stops: a member that still runs could take the lead. To do: Make it reachable, then try again. If the server is gone for good, make sure that it stays off, and remove it from the manifest.
  alarm: nobody can write, as etcd is stopped, and nobody can lead without it
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-2 does not run: its container is exited
  alarm: haproxy on node-1 is exited
  alarm: haproxy on node-2 is exited
  alarm: node-3 could not be checked: no route to host
---
command: start
plan: |
  blocked: crm: node-3 could not be checked; expected every server reachable before anything starts. To do: Make it reachable, then try again. If the server is gone for good, make sure that it stays off, and remove it from the manifest.
  alarm: nobody can write, as etcd is stopped, and nobody can lead without it
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-2 does not run: its container is exited
  alarm: haproxy on node-1 is exited
  alarm: haproxy on node-2 is exited
  alarm: node-3 could not be checked: no route to host
---
command: maintain node-1 --done
plan: |
  blocked: crm: node-3 could not be checked; expected every server reachable before anything starts. To do: Make it reachable, then try again. If the server is gone for good, make sure that it stays off, and remove it from the manifest.
  alarm: nobody can write, as etcd is stopped, and nobody can lead without it
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-2 does not run: its container is exited
  alarm: haproxy on node-1 is exited
  alarm: haproxy on node-2 is exited
  alarm: node-3 could not be checked: no route to host

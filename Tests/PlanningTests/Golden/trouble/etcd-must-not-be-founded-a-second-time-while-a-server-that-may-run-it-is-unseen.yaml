seen:
  etcd-2 etcd-3 postgres-2 postgres-3 haproxy@node-2 haproxy@node-3: lost
  node-1: connection refused
  configuration: null
plan: |
  [] -> #1 create:haproxy@node-2, no container of haproxy on node-2
  [1] -> #2 create:haproxy@node-3, no container of haproxy on node-3
  blocked: etcd-2: etcd does not answer, and node-1 could not be checked; expected every node reachable before a new etcd is created, or an etcd that answers. To do: Make the node reachable or take it out of the manifest, then try again.
  blocked: etcd-3: etcd does not answer, and node-1 could not be checked; expected every node reachable before a new etcd is created, or an etcd that answers. To do: Make the node reachable or take it out of the manifest, then try again.
  blocked: postgres-2, postgres-3: nobody leads, and node-1 could not be checked; expected a leader to clone from, or every node reachable. To do: Make the node reachable or take it out of the manifest, then try again.
  alarm: node-1 could not be checked: connection refused

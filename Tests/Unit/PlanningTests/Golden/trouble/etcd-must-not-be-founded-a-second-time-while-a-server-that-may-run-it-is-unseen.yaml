seen:
  etcd-2 etcd-3 postgres-2 postgres-3 haproxy@node-2 haproxy@node-3: lost
  node-1: connection refused
  configuration: null
plan: |
  [] -> #1 create:haproxy@node-2, there is no container for haproxy on node-2
  [1] -> #2 create:haproxy@node-3, there is no container for haproxy on node-3
  blocked: [server-unreachable] etcd-2: etcd is not responding, and node-1 could not be checked; expected etcd to respond, or every node to be reachable before a new etcd cluster is created. To do: Make the server reachable or remove it from the manifest, then try again.
  blocked: [server-unreachable] etcd-3: etcd is not responding, and node-1 could not be checked; expected etcd to respond, or every node to be reachable before a new etcd cluster is created. To do: Make the server reachable or remove it from the manifest, then try again.
  blocked: [server-unreachable] postgres-2, postgres-3: there is no leader, and node-1 could not be checked; expected either a running leader to clone from or all servers reachable. To do: Make the server reachable or remove it from the manifest, then try again.
  alarm: node-1 could not be checked: connection refused

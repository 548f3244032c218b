# With one server left, apply removed the ports of etcd that Patroni still used, and caused a second outage.
seen:
  node-1 node-2: no route to host
  etcd-3: { isHealthy: false, leaderID: null }
concerns: |
  exit 1
  critical cluster crm: writes are failing because etcd has no quorum without etcd-1 and etcd-2. To do: bring node-1 or node-2 back. If that is impossible, remove the lost servers from the manifest (docs/repair/replace-server.md), and see what would be lost: matriarch recover --dry-run
  warning unseen node-1: node-1 could not be checked: no route to host. To do: make node-1 reachable; most changes are blocked until then
  warning unseen node-2: node-2 could not be checked: no route to host. To do: make node-2 reachable; most changes are blocked until then
  critical etcd etcd-3: etcd-3 is not healthy. To do: check the log: matriarch logs etcd-3 --errors
---
manifest:
  nodes: { node-1: null, node-2: null }
  etcd: { members: { etcd-1: null, etcd-2: null } }
  postgres: { replicas: 0, members: { postgres-1: null, postgres-2: null } }
  haproxy: { nodes: [node-3] }
concerns: |
  exit 1
  critical cluster crm: writes are failing because etcd has no quorum without etcd-1 and etcd-2. To do: keep the removed servers switched off, and see what would be lost: matriarch recover --dry-run
  critical etcd etcd-3: etcd-3 is not healthy. To do: check the log: matriarch logs etcd-3 --errors
---
command: recover
plan: |
  [] -> #1 found-etcd:etcd-3, dataLoss, hazard data-loss, only 1 of 3 members have their data; a remaining member becomes the leader, and commits that exist only on the removed servers are lost
  impact: data lost: data is deleted or replaced
  alarm: writes are failing because etcd has no quorum without etcd-1 and etcd-2
---
command: apply
seen:
  etcd-3:
    isHealthy: true
    leaderID: 3
    members: [{ id: 3, name: etcd-3, peerURLs: ["http://10.0.0.13:2380"], hasStarted: true, isLearner: false }]
  postgres-3: { role: leader, state: running, view: { members: [] } }
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared
  [1] -> #2 reload:postgres-3@node-3, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.13:2379'
  [1] -> #3 database:crm, database crm has not been prepared yet; existing objects and data are kept
  [3] -> #4 reload:haproxy@node-3, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg removes postgres-1, postgres-2
---
manifest: { nodes: { node-3: { address: db.example.org } } }
only: ["blocked"]
plan: |
  blocked: [last-server-address] node-3: it is the last server of a larger cluster, so its containers still connect through published ports, and the manifest would publish them on db.example.org; expected an IP address. To do: Restore the server's privateAddress, tls and firewall as they were in the manifest.
  blocked: [etcd-peer-address-changed] etcd-3: its peer URL in etcd is http://10.0.0.13:2380; expected http://db.example.org:2380, its address after this change. To do: Update the peer URL in etcd while the old address is still reachable. Run on node-3: cd /opt/crm && docker compose -p crm exec etcd-3 etcdctl member update 3 --peer-urls=http://db.example.org:2380. Repeat this for each member, then try again.

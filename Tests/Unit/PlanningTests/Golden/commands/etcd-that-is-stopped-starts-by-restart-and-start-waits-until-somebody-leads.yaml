# "Wait for Patroni to elect one", which cannot happen without etcd.
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-1 etcd-2 etcd-3: exited, postgres-1 postgres-2 postgres-3: { role: replica } }
command: restart etcd
plan: |
  [] -> #1 start:etcd-1@node-1, its container is stopped
  [] -> #2 start:etcd-2@node-2, its container is stopped
  [] -> #3 start:etcd-3@node-3, its container is stopped
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
details: |
  start:etcd-1@node-1
    does container start node=node-1 role=etcd service=etcd-1
    if container_is container_id=id-etcd-1 node=node-1 service=etcd-1
    until someone_leads
  start:etcd-2@node-2
    does container start node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    until someone_leads
  start:etcd-3@node-3
    does container start node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    until someone_leads
---
command: start
plan: |
  [] -> #1 start:etcd-1@node-1, its container is stopped
  [] -> #2 start:etcd-2@node-2, its container is stopped
  [] -> #3 start:etcd-3@node-3, its container is stopped
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it

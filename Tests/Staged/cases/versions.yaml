# Servers have the docker and the compose that somebody installed years ago, or this morning.
right: Compose before 2.24 reads env files by their names alone, and gets them so.
cluster.yaml: {}
world:
  servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } }
  docker: { compose: 2.23.3 }
run: sh -c 'matriarch plan cluster.yaml; matriarch render cluster.yaml --node a | grep -A 2 env_file:'
has: [bootstrap the cluster, '- "env/etcd-1.first-start.env"']
lacks: "^Blockers"
---
right: One without all that is needed is named before anything is done.
cluster.yaml: {}
world:
  servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } }
  docker: { compose: 2.5.1 }
run: matriarch plan cluster.yaml
has: ["^Blockers", docker compose 2.5.1, 2.8 or later]
---
right: A compose that is newer than this program stops nothing.
cluster.yaml: {}
world:
  servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } }
  docker: { compose: 6.0.0 }
run: matriarch plan cluster.yaml
has: bootstrap the cluster
lacks: "^Blockers"
---
right: A docker that wants to be asked by a version of its API is asked so.
cluster.yaml: {}
world: { applied: cluster.yaml, docker: { api: "1.60" } }
run: matriarch plan cluster.yaml
has: No changes
exit: 0

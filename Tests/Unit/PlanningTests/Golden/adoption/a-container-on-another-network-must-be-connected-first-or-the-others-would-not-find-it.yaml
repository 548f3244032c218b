seen:
  haproxy@node-1: { container: { networks: [backend] } }
  haproxy@node-2: { container: { networks: [host] } }
  haproxy@node-3: { container: { networks: null } }
plan: |
  blocked: [network-not-connected] haproxy on node-1: it is on the network backend; expected the network crm_default. To do: Connect the container to the network (no restart is needed): docker network connect --alias haproxy crm_default id-haproxy. If that network is missing, create it first: docker network create --label com.docker.compose.project=crm --label com.docker.compose.network=default crm_default
  blocked: [host-network] haproxy on node-2: it uses the host network (network_mode: host); expected the network crm_default. To do: Recreate the container manually on the project's network, with its ports published. Do this on one server at a time, and wait until all members are healthy before you continue. Then try again.
---
# Members on several servers know each other by address.
applied: {}
seen:
  postgres-1: { container: { networks: [db] } }
  etcd-1: { container: { networks: [dcs] } }
plan: nothing

# The staged docker cannot remove a network, so truncate takes the networks out of its list.
# The manifest pins no members, as init writes it. The second server was once replaced, so postgres-2 is on the last
# server and postgres-3 on the second. The containers are gone; destroy removes the files and keeps the volumes.
right: After destroy, each member comes back on the server that has its volume, or the plan is blocked.
before.yaml: { postgres: { members: { postgres-2: { node: c }, postgres-3: { node: b } } } }
cluster.yaml: { postgres: { members: null } }
world:
  applied: before.yaml
  servers:
    a: { containers: { postgres-1: &gone { state: gone }, etcd-1: *gone, haproxy: *gone } }
    b: { containers: { postgres-3: *gone, etcd-2: *gone, haproxy: *gone } }
    c: { containers: { postgres-2: *gone, etcd-3: *gone, haproxy: *gone } }
run: sh -c 'truncate -s 0 /run/twin/?/docker/names/network; matriarch destroy cluster.yaml --yes 2>&1 | tail -n 1; matriarch plan cluster.yaml'
has: is removed from its servers
lacks: ["postgres-2 +on b +create", "postgres-3 +on c +create"]
---
# An adopted cluster keeps its data in bind mounts. Only compose.yaml says so; the sed puts that there.
right: After destroy, apply does not found an empty cluster beside the kept data without consent.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { files: { /srv/postgres-1/pgroot/data/PG_VERSION: "17" }, containers: { postgres-1: &lost { state: lost }, etcd-1: *lost, haproxy: *lost } }
    b: { containers: { postgres-2: *lost, etcd-2: *lost, haproxy: *lost } }
    c: { containers: { postgres-3: *lost, etcd-3: *lost, haproxy: *lost } }
run: >-
  sh -c 'for n in 1 2 3; do ssh 192.0.2.$n "sed -i \"/type: volume/{s/volume/bind/;n;s,source: .,&/srv/,}\" /opt/shop/compose.yaml"; done;
  echo before; matriarch plan cluster.yaml | grep "+ postgres";
  truncate -s 0 /run/twin/?/docker/names/network; matriarch destroy cluster.yaml --yes 2>&1 | tail -n 1; matriarch plan cluster.yaml'
has: [destroy kept its data, requires --accept data-loss]
lacks: bootstrap the cluster
exit: 1
---
# postgres-2 was the leader, and postgres-1 was behind. `matriarch start` compares the data in this situation.
right: The members do not start side by side without a warning, because the first one to run may become the leader.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { postgres-1: { state: gone, data: { timeline: 1, end: 0/3000060 } }, etcd-1: &gone { state: gone }, haproxy: *gone } }
    b: { containers: { postgres-2: { state: gone, data: { timeline: 1, end: 0/3900060 } }, etcd-2: *gone, haproxy: *gone } }
    c: { containers: { postgres-3: { state: gone, data: { timeline: 1, end: 0/3900060 } }, etcd-3: *gone, haproxy: *gone } }
run: sh -c 'truncate -s 0 /run/twin/?/docker/names/network; matriarch destroy cluster.yaml --yes 2>&1 | tail -n 1; matriarch plan cluster.yaml'
has: [a member with older data may become the leader, requires --accept data-loss]
exit: 1
---
right: After an interrupted apply, the other members still wait until the newest one leads.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni: {leader: nobody}
  servers:
    a: { files: { /opt/shop/state/kept.json: '{"cluster":"shop","usesTLS":false,"newest":"postgres-2","members":[{"name":"postgres-1","data":"postgres-1","ports":[5433,8008]}]}' }, containers: { postgres-1: {state: gone} } }
    b: { files: { /opt/shop/state/kept.json: '{"cluster":"shop","usesTLS":false,"newest":"postgres-2","members":[{"name":"postgres-2","data":"postgres-2","ports":[5433,8008]}]}' }, containers: { postgres-2: {state: exited, exit: 1} } }
    c: { files: { /opt/shop/state/kept.json: '{"cluster":"shop","usesTLS":false,"newest":"postgres-2","members":[{"name":"postgres-3","data":"postgres-3","ports":[5433,8008]}]}' }, containers: { postgres-3: {state: gone} } }
run: matriarch plan cluster.yaml
has: 'postgres-2: start on b.*\n +\d+  postgres-1: '

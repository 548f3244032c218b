# All is stopped. postgres-3 ended long before the others, and its server's clock is an hour ahead.
right: Whoever has the newest data leads first, whatever the clocks say.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a:
      containers:
        etcd-1: { state: exited }
        haproxy: { state: exited }
        postgres-1: { state: exited, ended: 600, data: { timeline: 1, end: 0/5000060, commits: 0 } }
    b:
      containers:
        etcd-2: { state: exited }
        haproxy: { state: exited }
        postgres-2: { state: exited, ended: 620, data: { timeline: 1, end: 0/5000028, commits: 0 } }
    c:
      containers:
        etcd-3: { state: exited }
        haproxy: { state: exited }
        postgres-3: { state: exited, ended: -1800, data: { timeline: 1, end: 0/4000028, commits: 0 } }
run: matriarch start cluster.yaml --dry-run
has: "2  postgres-1: start"
exit: 0
---
# postgres-2 took over from postgres-1, which had rows that nobody else got.
right: Rows that would be lost are named, with the way to keep them.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a:
      containers:
        etcd-1: { state: exited }
        haproxy: { state: exited }
        postgres-1:
          state: exited
          data: { timeline: 1, end: 0/6000060, commits: 3, first: "2026-12-21 15:00:01" }
    b:
      containers:
        etcd-2: { state: exited }
        haproxy: { state: exited }
        postgres-2: &follower
          state: exited
          data: { timeline: 2, branch: 1 0/5000060, birth: 2 15:00:02, end: 0/5000100, commits: 0 }
    c:
      containers:
        etcd-3: { state: exited }
        haproxy: { state: exited }
        postgres-3: *follower
run: matriarch start cluster.yaml --dry-run
has: ["may have newer commits: postgres-1", matriarch recover, data-loss]
exit: 3

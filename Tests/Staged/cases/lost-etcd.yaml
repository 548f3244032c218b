# etcd was made anew, and Patroni does not go back to it. `replicas` was lowered before that.
right: A member that leaves may have the newest data, so nobody leads without it.
before.yaml: {}
cluster.yaml: { postgres: { replicas: 1, members: { postgres-3: null } } }
world:
  applied: before.yaml
  patroni:
    leader: nobody
    members:
      postgres-1: &lost { dcs_last_seen: 1000 }
      postgres-2: *lost
      postgres-3: { <<: *lost, xlog: { received_location: 94110656, replayed_location: 94110656 } }
run: matriarch plan cluster.yaml
has: [postgres-3, may have the newest data]
lacks: "postgres-1: restart"
---
right: Neither is one forgotten whose container is gone.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { etcd-1: { state: lost } } }
    b: { containers: { etcd-2: { state: lost } } }
    c: { containers: { etcd-3: { state: lost }, postgres-3: { state: gone } } }
  patroni: { leader: nobody, members: { postgres-1: &lost { dcs_last_seen: 1000 }, postgres-2: *lost } }
run: matriarch plan cluster.yaml
has: [postgres-3 may have rows that this member lacks, requires --accept data-loss]
---
# An apply was cut off after it had held postgres-2 and postgres-3 back.
right: They do not start beside postgres-1, which would drop what only it has.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { postgres-1: { data: { timeline: 1, end: 0/5000060, commits: 0 } } } }
    b: { containers: { postgres-2: &held { state: exited, data: { timeline: 1, end: 0/4000028, commits: 0 } } } }
    c: { containers: { postgres-3: *held } }
  patroni: { leader: nobody, members: { postgres-1: { dcs_last_seen: 1000 } } }
run: matriarch start cluster.yaml --dry-run
has: matriarch recover cluster.yaml
lacks: "postgres-[23]: start"
exit: 3
---
right: The plan names the command that knows what they have.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    b: { containers: { postgres-2: { state: exited } } }
    c: { containers: { postgres-3: { state: exited } } }
  patroni: { leader: nobody, members: { postgres-1: { dcs_last_seen: 1000 } } }
run: matriarch plan cluster.yaml
has: "postgres-1 may be missing data that exists on postgres-2, postgres-3. To check, run: matriarch recover cluster.yaml --dry-run"
---
right: That command brings the newest data back, and nothing is lost.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { postgres-1: { data: { timeline: 1, end: 0/5000060, commits: 0 } } } }
    b: { containers: { postgres-2: &held { state: exited, data: { timeline: 1, end: 0/4000028, commits: 0 } } } }
    c: { containers: { postgres-3: *held } }
  patroni: { leader: nobody, members: { postgres-1: { dcs_last_seen: 1000 } } }
run: matriarch recover cluster.yaml --dry-run
has: [nothing that postgres-1 lacks, "4  postgres-1: start"]
lacks: data-loss
exit: 0
---
right: It compares them also where etcd is still to be made.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { etcd-1: { state: lost }, postgres-1: { data: { timeline: 1, end: 0/5000060, commits: 0 } } } }
    b: { containers: { etcd-2: { state: lost }, postgres-2: &held { state: exited, data: { timeline: 1, end: 0/4000028, commits: 0 } } } }
    c: { containers: { etcd-3: { state: lost }, postgres-3: *held } }
  patroni: { leader: nobody, members: { postgres-1: { dcs_last_seen: 1000 } } }
run: matriarch recover cluster.yaml --dry-run
has: [nothing that postgres-1 lacks, which recreates etcd]
exit: 3

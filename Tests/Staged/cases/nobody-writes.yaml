# The disk under the leader is full. Postgres goes on, and refuses each row.
right: The first line says that nobody can write, and the first thing to do is the switchover.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: |-
        {"copies": 0}
        refuses 2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,ERROR,53100,"could not extend file ""base/5/7"": No space left on device",,
run: matriarch status cluster.yaml
has: ["^shop is down: writes are failing because the disk on a is full", "^next +switch over to postgres-2 on b: matriarch switchover cluster.yaml --to postgres-2"]
exit: 1
---
right: What nobody thought of is told in the words of the leader's log.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: |-
        {"copies": 0}
        refused 2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,ERROR,42501,"could not open file ""base/5/7"": Read-only file system",,
run: sh -c 'matriarch status cluster.yaml; matriarch verify cluster.yaml; matriarch status cluster.yaml --format prometheus'
has: ["^shop is down: writes are failing because postgres-1 is rejecting them.*Read-only file system .logged at 22:14:03 UTC", "no +clients can write", 'has_leader.cluster="shop". 0', 'kind="cluster",object="shop". 2']
---
right: Postgres runs out of transaction numbers, which is told long before the end.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"numbers": {"left": 900000000, "database": "shop", "most": 200000000}}' } }
run: matriarch status cluster.yaml
has: ["needs attention: postgres-1 has 900 million transaction IDs left", "VACUUM"]
exit: 0
---
right: The leader's server has lost its power. That nobody can write comes before what was not seen.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { a: { silent: true } }
  patroni: { leader: nobody }
run: matriarch status cluster.yaml
has: ["^shop is down: writes are failing because a could not be checked, and no other member is the leader", "^next +wait 20 seconds"]
exit: 1

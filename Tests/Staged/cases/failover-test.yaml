# The failover itself runs on the lab: see Tests/Lab/failover-test.
right: A dry run states the pause, and changes nothing.
cluster.yaml: {}
world:
  applied: cluster.yaml
run: matriarch verify cluster.yaml --failover --accept outage --dry-run
has: [freeze the leader postgres-1, promotes postgres-2, about 18 to 30 s, No confirmed commit is lost]
exit: 0
---
right: With asynchronous replication, the test also needs --accept data-loss.
cluster.yaml: { postgres: { synchronous: false } }
world: { applied: cluster.yaml }
run: matriarch verify cluster.yaml --failover --accept outage --yes
has: [commits can be lost, --accept data-loss]
exit: 3
---
right: The test does not start while a replica is down.
cluster.yaml: {}
world: { applied: cluster.yaml, servers: { c: { containers: { postgres-3: { state: exited } } } } }
run: matriarch verify cluster.yaml --failover --accept outage,data-loss --yes
has: [needs a healthy cluster, postgres-3]
exit: 3
---
right: status and the metrics show the newest test, and a failed one does not make the cluster unhealthy.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { files: { /opt/shop/state/failover-test.json: '{"startedAt":"2026-11-02T10:00:00Z","hasPassed":true,"pauseSeconds":26}' } }
    b: { files: { /opt/shop/state/failover-test.json: '{"startedAt":"2026-12-01T10:00:00Z","hasPassed":false}' } }
run: sh -c 'matriarch status cluster.yaml && matriarch status cluster.yaml --format prometheus'
has:
  - "^failover +last tested on 2026-12-01: failed"
  - 'failover_test_passed.cluster="shop". 0'
  - 'failover_test_timestamp_seconds.cluster="shop". 1796119200'
exit: 0
---
right: While a test keeps the leader frozen, status says to wait.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a:
      containers: { postgres-1: { state: paused } }
      files: { /opt/shop/state/failover-start.json: '{"startedAt":"2026-12-01T10:00:00Z","member":"postgres-1"}' }
run: matriarch status cluster.yaml
has: ["^next +wait, because the failover test of 2026-12-01T10:00:00Z has frozen postgres-1", "is still running, or was interrupted"]
exit: 1

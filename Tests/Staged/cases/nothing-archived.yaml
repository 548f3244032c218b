# Spilo 4.1 no longer knows WALE_S3_PREFIX: after an update its archive_command was /bin/true.
right: A declared archive that gets nothing is a trouble of the cluster.
cluster.yaml: { postgres: { environment: { WALE_S3_PREFIX: "s3://shop/wal" } } }
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"archives": false}' } }
run: matriarch status cluster.yaml
has: [shop is degraded.*postgres-1 is not archiving WAL.*WALE_S3_PREFIX]
lacks: is healthy
exit: 1
---
right: The same holds while it fails.
cluster.yaml: { postgres: { environment: { WAL_S3_BUCKET: shop } } }
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: '{"archives": true, "archiving": {"file": "000000010000000000000007", "seconds": 7200}}'
run: matriarch status cluster.yaml
has: has not archived any WAL for 2 h,.*000000010000000000000007
exit: 1
---
right: Where it works nothing is said.
cluster.yaml: { postgres: { environment: { WAL_S3_BUCKET: shop } } }
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"archives": true}' } }
run: matriarch status cluster.yaml
has: is healthy
exit: 0
---
right: "`verify` counts it as a promise that is not kept."
cluster.yaml: { postgres: { environment: { WALE_S3_PREFIX: "s3://shop/wal" } } }
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"archives": false}' } }
run: matriarch verify cluster.yaml
has: postgres-1 is not archiving WAL.*WALE_S3_PREFIX
exit: 1
---
right: Before the update `validate` names the variable that takes its place.
cluster.yaml:
  postgres: { image: "ghcr.io/zalando/spilo-17:4.1-p2", environment: { WALE_S3_PREFIX: "s3://shop/wal" } }
run: matriarch validate cluster.yaml
has: WALE_S3_PREFIX has no effect.*WALG_S3_PREFIX
exit: 0
---
right: An archive that works and is behind wakes nobody.
cluster.yaml: { postgres: { environment: { WAL_S3_BUCKET: shop } } }
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"archives": true, "waits": 2400}' } }
run: matriarch plan cluster.yaml
has: the WAL archive of postgres-1 is 40 min behind
exit: 0

# All servers are lost. Spilo's own backups are in a bucket, and the new cluster is to begin with them.
right: The plan tells a cluster that begins with old data from an empty one.
cluster.yaml: { postgres: { environment: { CLONE_SCOPE: shop, CLONE_METHOD: CLONE_WITH_WALG, CLONE_WALG_S3_PREFIX: "s3://old/spilo/shop/wal/17", CLONE_TARGET_TIME: "2026-12-20 10:00:00+00:00" } } }
world: { servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } } }
run: matriarch plan cluster.yaml
has: "CLONE_|s3://old"

right: shared_buffers is larger than all that the container may have.
cluster.yaml: { postgres: { resources: { memory: 1GiB }, spiloConfiguration: { postgresql: { parameters: { shared_buffers: 2GB } } } } }
run: matriarch validate cluster.yaml
has: shared_buffers
---
right: Without autovacuum Postgres stops taking writes one day.
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { autovacuum: "off" } } } } }
run: matriarch validate cluster.yaml
has: autovacuum

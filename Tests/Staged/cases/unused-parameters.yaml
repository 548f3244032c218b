# Patroni took both parameters. Postgres uses 64 kB for one, as 16 means 16 kB, and does not know the other.
right: No plan says that all matches, and each parameter has what Postgres makes of it.
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { work_mem: 16, max_conections: 300, jit: false } } } } }
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: |-
        {"copies": 0}
        {"settings" : {"work_mem" : {"value" : "64", "unit" : "kB"}, "jit" : {"value" : "off", "unit" : null}}}
run: matriarch plan cluster.yaml
has: ["work_mem: declared 16, but PostgreSQL uses 64kB", "max_conections: declared 300, but PostgreSQL does not recognize the parameter", still differs from the manifest]
lacks: [shop matches the manifest, "jit:"]
exit: 0
---
right: What Postgres uses as declared is no difference.
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { work_mem: 16MB } } } } }
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: "{\"copies\": 0}\n{\"settings\": {\"work_mem\": {\"value\": \"16384\", \"unit\": \"kB\"}}}" } }
run: matriarch plan cluster.yaml
has: No changes. shop matches the manifest

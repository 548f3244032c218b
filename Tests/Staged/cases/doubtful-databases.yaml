# A restore has set data aside, and the databases that replaced it may be unusable.
right: While logins to a declared database fail, no failover is tested and no earlier data is deleted.
cluster.yaml: { postgres: { databases: { other: {} } } }
world:
  applied: cluster.yaml
  postgres: { sql: [CREATE DATABASE other OID 20000] }
run: >-
  sh -c 'rm /run/twin/postgres/data/base/20000/pg_filenode.map;
  matriarch restore cluster.yaml --forget --dry-run --accept data-loss;
  matriarch verify cluster.yaml --failover --dry-run --accept outage'
has: ["not deleted, because logins to the database other fail", it needs a healthy cluster]
---
right: Logins that ran out of time do not count as successful.
cluster.yaml: { postgres: { databases: { a: {}, b: {}, c: {}, d: {}, e: {}, f: {} } } }
world:
  applied: cluster.yaml
  postgres:
    sql:
      - CREATE DATABASE a
      - CREATE DATABASE b
      - CREATE DATABASE c
      - CREATE DATABASE d
      - CREATE DATABASE e
      - CREATE DATABASE f
      - ALTER SYSTEM SET post_auth_delay = 1
      - SELECT pg_reload_conf()
run: matriarch restore cluster.yaml --forget --dry-run --accept data-loss
has: "not deleted, because not all databases of postgres-1 could be checked: the superuser's session in"
---
right: A login that a rule refuses leaves the later databases unchecked.
cluster.yaml: { postgres: { databases: { a: {}, b: {} } } }
world:
  applied: cluster.yaml
  postgres:
    sql:
      - CREATE DATABASE a
      - CREATE DATABASE b
      - COPY (SELECT 1) TO PROGRAM 'cat > /dev/null; sed -i "1i local a postgres reject" pg_hba.conf'
      - SELECT pg_reload_conf()
run: >-
  sh -c 'matriarch status cluster.yaml;
  matriarch restore cluster.yaml --forget --dry-run --accept data-loss;
  matriarch verify cluster.yaml --failover --dry-run --accept outage'
has:
  - statistics-unavailable
  - "not deleted, because not all databases of postgres-1 could be checked: the superuser's session in a was refused"
  - did not start, because not all databases
---
right: A reading that fails before its look for damaged pages proves nothing.
cluster.yaml: {}
world:
  applied: cluster.yaml
  postgres: { sql: [ALTER VIEW pg_hba_file_rules RENAME TO other_rules] }
run: matriarch restore cluster.yaml --forget --dry-run --accept data-loss
has: "not deleted, because not all databases of postgres-1 could be checked: a query failed"
---
right: Databases that accept logins let the old data go.
cluster.yaml: { postgres: { databases: { a: {}, b: {} } } }
world:
  applied: cluster.yaml
  postgres: { sql: [CREATE DATABASE a, CREATE DATABASE b] }
run: matriarch restore cluster.yaml --forget --dry-run --accept data-loss
has: This deletes the data.aside
exit: 0
---
right: The old data stays while the leader does not answer queries.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: busy
run: matriarch restore cluster.yaml --forget --dry-run --accept data-loss
has: the leader's databases could not be checked
---
right: The old data stays while the leader has a damaged page.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: "{}\ncorrupt 60 shop"
run: matriarch restore cluster.yaml --forget --dry-run --accept data-loss
has: not deleted, because .*(damage|corrupt)
---
right: Another collation version, which every refresh of a clone may bring, is no reason to keep the old data.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: |-
        {}
        collations [{"databases": ["shop"], "recorded": "2.31", "actual": "2.36"}]
run: sh -c 'matriarch status cluster.yaml; matriarch restore cluster.yaml --forget --dry-run --accept data-loss'
has: [collation version, This deletes the data.aside]
exit: 0

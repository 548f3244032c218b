# The manifest declares so many databases that several sessions read them.
right: The contents of every database are compared.
cluster.yaml:
  postgres:
    databases:
      d1: &one { extensions: [hstore] }
      d2: *one
      d3: *one
      d4: *one
      d5: *one
      d6: *one
      d7: *one
      d8: *one
      d9: *one
      d10: *one
      d11: *one
      d12: *one
      d13: *one
      d14: *one
      d15: *one
      d16: *one
      d17: *one
      d18: *one
      d19: *one
      d20: *one
      d21: *one
world:
  applied: cluster.yaml
  postgres: { sql: ["SELECT 'CREATE DATABASE d' || n FROM generate_series(1, 21) AS n \\gexec"] }
run: matriarch plan cluster.yaml
has: 21 to change
lacks: not compared
---
right: An unlogged table is found in any database and tablespace, although only databases with such tables are entered.
before.yaml: {}
cluster.yaml: { postgres: { environment: { TZ: UTC } } }
world:
  applied: before.yaml
  postgres:
    sql:
      - SET allow_in_place_tablespaces = on
      - CREATE TABLESPACE fast LOCATION ''
      - COPY (SELECT 1) TO PROGRAM 'cat > /dev/null; cd pg_tblspc/* && mkdir -m 0 lost+found'
      - CREATE DATABASE other
      - \connect other
      - CREATE UNLOGGED TABLE cart TABLESPACE fast AS SELECT 1 AS id
run: matriarch plan cluster.yaml
has: other.public.cart
lacks: could be listed
---
right: If a database could not be read, status does not claim that there is no drift.
cluster.yaml: { postgres: { databases: { other: { extensions: [plpgsql] } } } }
world:
  applied: cluster.yaml
  postgres: { sql: [CREATE DATABASE other ALLOW_CONNECTIONS false] }
run: matriarch status cluster.yaml --format json
has: '"verdict"'
lacks: steps_to_declared

# A real pg_stat_statements has recorded statements with literals, passwords and comments. Each value contains "hunter".
right: status shows the statements with the times and calls that psql shows, and none of the values.
cluster.yaml: {}
world:
  applied: cluster.yaml
  postgres:
    settings: { shared_preload_libraries: pg_stat_statements }
    sql:
      - CREATE DATABASE shop
      - CREATE EXTENSION pg_stat_statements
      - CREATE ROLE web SUPERUSER
      - \connect shop
      - CREATE FUNCTION slow(float) RETURNS text LANGUAGE sql AS 'SELECT pg_sleep($1)::text'
      - SELECT pg_sleep(0)
      - \connect postgres
      - SELECT pg_stat_statements_reset()
      - \connect shop
      - SET ROLE web
      - SELECT /* token hunter1 /* nested */ hunter2 */ slow(0.4), 'hunter3' AS mail
      - SELECT slow(0.4), 'hunter4' AS mail
      - DO $x$ BEGIN PERFORM slow(0.5), 'hunter5'; END $x$
      - COPY (SELECT slow(0.3), 4111111111111111, E'hunter6') TO STDOUT
      - CREATE TABLE report AS SELECT slow(0.2), $$hunter7$$ AS word
      - ALTER ROLE web PASSWORD 'hunter8'
run: >-
  sh -c 'psql -XAt -h 127.0.0.1 -U postgres -c "SELECT total_exec_time::bigint, calls, query ~ \$\$hunter\$\$ FROM pg_stat_statements ORDER BY 1 DESC LIMIT 4";
  matriarch status cluster.yaml --detailed; matriarch status cluster.yaml --detailed --format json | grep "\"query\"\|hunter"'
has: ['shop +SELECT slow\(\$1\), \$2 AS mail', '^\d+\|2\|t$']
lacks: [hunter, "411111"]
check: re.findall(r"(?m)^(\d+)\|(\d+)\|", out) == re.findall(r"(?m)^ *(\d+) ms +(\d+) ", out)[:4]
---
right: An application that logs in as postgres has its queries shown, even if they use a pg_ function.
cluster.yaml: {}
world:
  applied: cluster.yaml
  postgres:
    settings: { shared_preload_libraries: pg_stat_statements }
    sql:
      - CREATE DATABASE shop
      - CREATE EXTENSION pg_stat_statements
      - ALTER ROLE postgres PASSWORD '(sensitive)'
      - CREATE ROLE web PASSWORD 'hunter1'
      - \connect shop
      - SELECT pg_try_advisory_lock(1), count(*) AS jobs FROM generate_series(1, 2000000)
run: matriarch status cluster.yaml --detailed
has: AS jobs
lacks: hunter

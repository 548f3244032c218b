# The dynamic configuration has the keys dcs and pg_hba of a patroni.yml's bootstrap section (patroni/patroni #3048).
right: Both keys are named with the place at which Patroni reads their contents.
cluster.yaml: { postgres: { configuration: { dcs: { loop_wait: 10 }, pg_hba: [local all all peer] } } }
run: matriarch validate cluster.yaml
has: ['dcs is not read', 'directly\s+under\s+postgres.configuration', 'pg_hba has no effect', spiloConfiguration.postgresql]
---
right: The same setting at the top level causes no warning.
cluster.yaml: { postgres: { configuration: { loop_wait: 10 } } }
run: matriarch validate cluster.yaml
lacks: 'warning|error'
exit: 0

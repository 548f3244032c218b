# Postgres does not run in front of these servers: each way ends before anything is there.
right: A dump that fails leaves no file, and what is no dump is not loaded.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'matriarch backup dump cluster.yaml -o shop.dump; echo "dump $?"; ls -A;
  matriarch backup load cluster.yaml cluster.yaml; echo "load $?"'
has: [dump 1, "is not in pg_dump.s custom format", load 1]
lacks: shop.dump
---
# --clean dropped tables without a question.
right: A load that drops tables says so first, and needs --accept data-loss and an answer.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'printf PGDMP > shop.dump; matriarch backup load cluster.yaml shop.dump --clean --yes; echo "unaccepted $?";
  matriarch backup load cluster.yaml shop.dump --clean --accept data-loss < /dev/null; echo "unasked $?"'
has:
  - "shop: load shop.dump .5 B. into the database shop, on the leader postgres-1"
  - Each table and other object that the file contains is dropped first, with its current rows
  - "shop: refused because the plan requires --accept data-loss"
  - unaccepted 3
  - "refused: there is no terminal to ask for confirmation. Use --yes to apply without confirmation"
  - unasked 3
---
right: A load that drops tables does not start while another command holds the cluster's lock.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'printf PGDMP > shop.dump; mkfifo gate;
  ssh root@192.0.2.2 "umask 077; flock /opt/shop/.matriarch.lock sh -c \"echo held; cat\"" < gate |
  { exec 3> gate; read held; matriarch backup load cluster.yaml shop.dump --clean --accept data-loss --yes --lock-timeout 0; }'
has: "shop: the lock on b is held"
lacks: psql
exit: 3

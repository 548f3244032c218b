# It said "could be checked only in part", in yellow.
seen:
  node-1: no route to host
  haproxy@node-2 haproxy@node-3:
    { pg_write postgres-1: DOWN, pg_write postgres-2: DOWN, pg_write postgres-3: DOWN }
only: [crm is down, wait 30 seconds]
status: |
  crm is down: writes are failing because node-1 could not be checked, and no other member is the leader [no-leader] (and 1 more).
  next        wait 30 seconds for Patroni to elect a leader. If there is still no leader, run: matriarch recover --dry-run

seen: { node-3: "no answer to SSH for 10s" }
status: |
  crm could only be partly checked: node-3 could not be checked: no answer to SSH for 10s [server-unreachable]. postgres-1 is the leader (since the cluster was created).

  member      node    role     state      lag  image
  postgres-1  node-1  leader   running    –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming  0 B  spilo-17:4.0-p2
  postgres-3  node-3  ?        ?          ?    ?                no answer to SSH for 10s

  etcd        2 of 3 members healthy; losing another member may stop writes
  haproxy     node-1, node-2: writes to postgres-1, reads from postgres-2, postgres-3
              node-3: not responding
  backups     none in the manifest; see docs/operate/backups.md
  next        make node-3 reachable; most changes are blocked until then

  To look up a code in brackets, run `matriarch explain CODE`.
concerns: |
  exit 1
  warning unseen node-3: node-3 could not be checked: no answer to SSH for 10s. To do: make node-3 reachable; most changes are blocked until then

seen: { node-3: "no answer to SSH for 10s" }
status: |
  crm could be checked only in part: node-3 could not be checked: no answer to SSH for 10s. postgres-1 leads (since the cluster was made).

  member      node    role     state      lag  image
  postgres-1  node-1  leader   running    –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming  0 B  spilo-17:4.0-p2
  postgres-3  node-3  ?        ?          ?    ?                no answer to SSH for 10s

  etcd        2 of 3 votes; another loss may stop writes
  haproxy     node-1, node-2: writes to postgres-1, reads from postgres-2, postgres-3
              node-3: did not answer
  backups     none in the manifest; see docs/backups.md
  next        make node-3 reachable; most changes wait for that
concerns: |
  exit 1
  warning unseen node-3: node-3 could not be checked: no answer to SSH for 10s. To do: make node-3 reachable; most changes wait for that

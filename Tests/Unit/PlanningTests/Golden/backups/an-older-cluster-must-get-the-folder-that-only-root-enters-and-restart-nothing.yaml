# Another account of the server, with the number of Postgres' user in the containers, read the keys.
from: bases/with-backups
seen: { node-1 node-2 node-3: { files: { root-only/README: null } } }
plan: |
  [] -> #1 write:node-1, root-only/README (not there) → written
  [] -> #2 write:node-2, root-only/README (not there) → written
  [] -> #3 write:node-3, root-only/README (not there) → written
details: |
  write:node-1
    does files write node=node-1 paths=["root-only/README"]
    until command_succeeded
  write:node-2
    does files write node=node-2 paths=["root-only/README"]
    until command_succeeded
  write:node-3
    does files write node=node-3 paths=["root-only/README"]
    until command_succeeded

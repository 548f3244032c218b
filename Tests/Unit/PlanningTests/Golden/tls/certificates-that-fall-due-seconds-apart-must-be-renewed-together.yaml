# One was renewed, the next one fell due, and the apply asked for a bug report.
from: bases/with-tls
seen: { node-1: { clock: 5190400 }, node-2 node-3: { clock: 5190390 } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 expires at 1970-04-01T01:46:40Z
  [1] -> #2 issue-certificates:node-3, the certificate of node-3 expires at 1970-04-01T01:46:40Z
  [2] -> #3 issue-certificates:node-1, the certificate of node-1 expires at 1970-04-01T01:46:40Z

# A second before the 60th day.
from: bases/with-tls
seen: { node-1 node-2 node-3: { clock: 5190399 } }
plan: nothing
---
seen: { node-1 node-2 node-3: { clock: 5190400 } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 expires at 1970-04-01T01:46:40Z
  [1] -> #2 issue-certificates:node-3, the certificate of node-3 expires at 1970-04-01T01:46:40Z
  [2] -> #3 issue-certificates:node-1, the certificate of node-1 expires at 1970-04-01T01:46:40Z
details: |
  issue-certificates:node-2
    does tls issue_certificates authority=ec480d1f0a3200fd7659b11cbdca4cfd is_renewal=true lifetime_seconds=7776000 names=["10.0.0.11","10.0.0.12","10.0.0.13","127.0.0.1","haproxy","localhost","pooler"] node=node-2
    while HAProxy waits for Patroni's port on node-1
    while HAProxy waits for Patroni's port on node-2
    while HAProxy waits for Patroni's port on node-3
    until command_succeeded
  issue-certificates:node-3
    does tls issue_certificates authority=ec480d1f0a3200fd7659b11cbdca4cfd is_renewal=true lifetime_seconds=7776000 names=["10.0.0.11","10.0.0.12","10.0.0.13","127.0.0.1","haproxy","localhost","pooler"] node=node-3
    while HAProxy waits for Patroni's port on node-1
    while HAProxy waits for Patroni's port on node-2
    while HAProxy waits for Patroni's port on node-3
    until command_succeeded
  issue-certificates:node-1
    does tls issue_certificates authority=ec480d1f0a3200fd7659b11cbdca4cfd is_renewal=true lifetime_seconds=7776000 names=["10.0.0.11","10.0.0.12","10.0.0.13","127.0.0.1","haproxy","localhost","pooler"] node=node-1
    while HAProxy waits for Patroni's port on node-1
    while HAProxy waits for Patroni's port on node-2
    while HAProxy waits for Patroni's port on node-3
    until command_succeeded
concerns: |
  exit 0
---
# Day 68.
seen: { node-1 node-2 node-3: { clock: 5881600 } }
concerns: |
  exit 0
  warning certificate node-1: the certificate of node-1 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  warning certificate node-2: the certificate of node-2 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  warning certificate node-3: the certificate of node-3 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
---
# Day 82.
seen: { node-1 node-2 node-3: { clock: 7091200 } }
concerns: |
  exit 1
  critical certificate node-1: the certificate of node-1 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-2: the certificate of node-2 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-3: the certificate of node-3 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
---
# A pause is in the way of all else.
seen: { postgres-1 postgres-2 postgres-3: { isPaused: true } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 expires at 1970-04-01T01:46:40Z
  [1] -> #2 issue-certificates:node-3, the certificate of node-3 expires at 1970-04-01T01:46:40Z
  [2] -> #3 issue-certificates:node-1, the certificate of node-1 expires at 1970-04-01T01:46:40Z
  note: [certificate-renewal-only] certificates are about to expire. This plan only issues new certificates. After applying it, run plan again
only: [certificates, blocked]

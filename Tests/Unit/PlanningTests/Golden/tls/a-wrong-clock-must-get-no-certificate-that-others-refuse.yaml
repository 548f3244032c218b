# It is due, and can wait until the clock is right.
from: bases/with-tls
seen: { node-1 node-3: { clock: 5190400 }, node-2: { clock: 5290400 } }
plan: |
  [] -> #1 issue-certificates:node-3, the certificate of node-3 expires at 1970-04-01T01:46:40Z
  [1] -> #2 issue-certificates:node-1, the certificate of node-1 expires at 1970-04-01T01:46:40Z
  note: [certificate-clock-skew] the clock of node-2 differs from the other servers' clocks by 24 hours or more, so its certificate will not be renewed. Correct the clock (timedatectl set-ntp true)
---
manifest: { tls: { names: [db.shop.example] } }
plan: |
  blocked: [certificate-clock-skew] node-2: the clock of node-2 differs from the other servers' clocks by 24 hours or more; expected synchronized clocks before a certificate is issued. To do: Correct the clock (timedatectl set-ntp true), then try again.
only: [clock]
---
# The clock was corrected after the certificate was issued.
from: bases/with-tls
seen: { node-2: { certificates: { own: { tls/server.pem: { begins: 13600, ends: 7789600 } } } } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 is not valid yet (valid from 1970-01-01T03:46:40Z)
  note: [certificate-renewal-only] the members' state cannot be checked without valid certificates. This plan only issues new certificates. After applying it, run plan again
concerns: |
  exit 1
  critical certificate node-2: the certificate of node-2 is not valid yet (valid from 1970-01-01T03:46:40Z). To do: issue a new certificate: matriarch apply

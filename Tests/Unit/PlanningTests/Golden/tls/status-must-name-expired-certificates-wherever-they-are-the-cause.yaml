# It said that no member leads, and advised recover.
from: bases/with-tls
seen:
  node-1 node-2 node-3: { clock: 7790000 }
  postgres-1 postgres-2 postgres-3 etcd-1 etcd-2 etcd-3 haproxy@node-1 haproxy@node-2 haproxy@node-3: certificate has expired
status: |
  crm is down: the certificates on node-1, node-2, node-3 have expired, so Patroni is not responding on those servers and writes may be failing [certificate-outage] (and 12 more).
  tls         the earliest certificate expired at 1970-04-01T01:46:40Z
  next        renew the certificates: matriarch renew
only: [crm, next, earliest certificate, recover]
---
# A server in maintenance gets no renewal, and status said nothing of that.
from: bases/with-tls
seen: { node-2: { restsSince: 9000, certificates: { own: { tls/server.pem: { ends: 9500 } } } } }
concerns: |
  exit 1
  critical certificate node-2: the certificate of node-2 expired at 1970-01-01T02:38:20Z. To do: when the maintenance is finished, provide the secret named authority and renew the certificate: matriarch maintain … node-2 --done
only: [exit, certificate]
---
# A name that waits for an approval hid the coming end.
from: bases/with-tls
manifest: { tls: { names: [db.shop.example] } }
seen: { node-1 node-2 node-3: { clock: 7091200 } }
concerns: |
  exit 1
  critical certificate node-1: the certificate of node-1 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-2: the certificate of node-2 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-3: the certificate of node-3 expires at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew

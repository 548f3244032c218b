# Nobody answers then, and a restart would not help.
from: bases/with-tls
seen:
  node-1 node-2 node-3: { clock: 7790000 }
  postgres-1 postgres-2 postgres-3 etcd-1 etcd-2 etcd-3: certificate has expired
plan: |
  [] -> #1 issue-certificates:node-1, the certificate of node-1 expired at 1970-04-01T01:46:40Z
  [1] -> #2 issue-certificates:node-2, the certificate of node-2 expired at 1970-04-01T01:46:40Z
  [2] -> #3 issue-certificates:node-3, the certificate of node-3 expired at 1970-04-01T01:46:40Z
  note: [certificate-renewal-only] the members' state cannot be checked without valid certificates. This plan only issues new certificates. After applying it, run plan again
  alarm: the certificates on node-1, node-2, node-3 have expired, so Patroni is not responding on those servers and writes may be failing
  alarm: postgres-1 is not responding: certificate has expired
  alarm: postgres-2 is not responding: certificate has expired
  alarm: postgres-3 is not responding: certificate has expired
  alarm: etcd-1 could not be checked: certificate has expired
  alarm: etcd-2 could not be checked: certificate has expired
  alarm: etcd-3 could not be checked: certificate has expired
concerns: |
  exit 1
  critical cluster crm: the certificates on node-1, node-2, node-3 have expired, so Patroni is not responding on those servers and writes may be failing. To do: renew the certificates: matriarch renew
  critical replica postgres-1: postgres-1 is not responding: certificate has expired. To do: check the log: matriarch logs postgres-1 --errors
  critical replica postgres-2: postgres-2 is not responding: certificate has expired. To do: check the log: matriarch logs postgres-2 --errors
  critical replica postgres-3: postgres-3 is not responding: certificate has expired. To do: check the log: matriarch logs postgres-3 --errors
  critical certificate node-1: the certificate of node-1 expired at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-2: the certificate of node-2 expired at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  critical certificate node-3: the certificate of node-3 expired at 1970-04-01T01:46:40Z. To do: renew the certificate: matriarch renew
  warning unseen etcd-1: etcd-1 could not be checked: certificate has expired
  warning unseen etcd-2: etcd-2 could not be checked: certificate has expired
  warning unseen etcd-3: etcd-3 could not be checked: certificate has expired
only: [certificate, restart, recreate]

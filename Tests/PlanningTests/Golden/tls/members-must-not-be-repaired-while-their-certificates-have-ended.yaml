# Nobody answers then, and a restart would not help.
from: bases/with-tls
seen:
  node-1 node-2 node-3: { clock: 7790000 }
  postgres-1 postgres-2 postgres-3 etcd-1 etcd-2 etcd-3: certificate has expired
plan:
concerns:
only: [certificate, restart, recreate]

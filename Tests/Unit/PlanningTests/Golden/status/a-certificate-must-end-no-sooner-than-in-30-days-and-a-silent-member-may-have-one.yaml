seen: { postgres-1: { postgres: {} } }
only: [certificates]
verify: nothing
---
seen:
  postgres-1: { postgres: { certificate: { end: "Dec 21 15:00:00 2036 GMT", isDue: false } } }
only: [certificates]
verify: |
  holds: certificates are valid for at least 30 days: until Dec 21 15:00:00 2036 GMT
---
seen:
  postgres-2: { postgres: { certificate: { end: "Jan  1 15:00:00 2027 GMT", isDue: true } } }
only: [certificates]
verify: |
  broken: certificates are valid for at least 30 days: the certificate of postgres-2 expires on Jan  1 15:00:00 2027 GMT. To do: replace the files that ssl_cert_file and ssl_key_file point to on postgres-2, then reload PostgreSQL. If they are new already, the log says why the reload failed
---
seen: { postgres-2: { postgres: "exit status 1: psql: error" } }
only: [certificates]
verify: |
  unknown: certificates are valid for at least 30 days: postgres-2 could not be queried

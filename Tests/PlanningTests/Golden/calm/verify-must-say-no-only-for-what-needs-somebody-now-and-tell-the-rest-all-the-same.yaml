from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      oldest: { seconds: 11000, user: etl, application: nightly }
      archives: true
      archiveWaits: 2400
only: [old transaction, WAL archive, clients get]
verify: |
  holds: no WAL waits for the archive: the WAL archive of postgres-1 is 40 min behind
  holds: clients get connections: enough are left
  holds: no old transaction is open: a transaction of etl (nightly) on postgres-1 has been open for 3 h
---
seen: { postgres-1: { postgres: { connections: { open: 97 } } } }
only: [clients get]
verify: |
  broken: clients get connections: postgres-1 refuses clients: 97 of 97 connections are taken. To do: end sessions that nobody needs, or raise max_connections in the manifest
---
# Silence about it would read as no certificate.
seen: { postgres-1: { postgres: { isKnown: false } } }
only: [certificates]
verify: |
  unknown: certificates are valid for 30 days: postgres-1 could not be asked

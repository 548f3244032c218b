# Spilo's own rules take md5 until some image takes SCRAM alone, and PostgreSQL will know no other.
seen: { postgres-1: { postgres: { oldPasswords: [app, standby] } } }
plan: nothing
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
only: [md5]
plan: |
  note: [md5-passwords] newer images may not let app, standby log in, because their passwords are stored as MD5 hashes. Before you apply, set each password again to the same value: run matriarch psql, then \password app

# Spilo's own rules take md5 until some image takes SCRAM alone, and PostgreSQL will know no other.
seen: { postgres-1: { postgres: { oldPasswords: [app, standby] } } }
plan: nothing
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
only: [md5]
plan: |
  note: [md5-passwords] roles with MD5 password hashes (app, standby) may be unable to log in with newer images. Before you apply, re-enter each role's current password: open matriarch psql and run \password app

from: bases/with-tls
manifest: { tls: { names: [db.shop.example, "fd00::1"] } }
plan:
---
manifest: { tls: { names: null, lifetime: 30 days } }
plan:

manifest:
  postgres:
    databases: { crm: { locale: en_US.utf8 } }
    roles: { web: { createdb: true } }
seen:
  catalog:
    available: [pg_cron]
    roles:
      postgres: { login: true, inherits: true, attributes: [superuser] }
      web: { login: true, inherits: true, attributes: [createdb, superuser] }
    databases:
      crm: { owner: postgres, locale: en_US.UTF-8, extensions: [], lacking: 0 }
plan: |
  x
---
manifest: { postgres: { roles: { web: { createdb: false } }, databases: { wiki: { locale: C } } } }
plan: |
  x
---
manifest: { postgres: { roles: { web: { bypassrls: true } } } }
plan: |
  x
---
manifest: { postgres: { roles: { web: { bypassrls: false, memberOf: [postgres] } } } }
plan: |
  x
---
manifest: { postgres: { roles: null, databases: { crm: { locale: C, extensions: [pg_cron] } } } }
plan: |
  x

manifest: { postgres: { databases: { wiki: { locale: fr_FR.UTF-8 } } } }
seen:
  catalog:
    available: []
    locales: [C, en_IN, en_US.utf8]
    roles: { postgres: { login: true, inherits: true } }
    databases:
      crm: { owner: postgres, extensions: [], lacking: 0 }
plan: |
  [] -> #1 give-database:wiki, wiki does not exist; locale (none) → fr_FR.UTF-8
  blocked: [database-locale-unavailable] database wiki: the image does not include the locale fr_FR.UTF-8; expected one of C, en_IN, en_US.utf8. To do: Correct the name, or use an image that includes the locale.
---
manifest: { postgres: { databases: { wiki: { locale: en_US.UTF-8 } } } }
plan: |
  [] -> #1 give-database:wiki, wiki does not exist; locale (none) → en_US.UTF-8
---
manifest: { postgres: { databases: { wiki: { locale: en_IN.UTF-8 } } } }
plan: |
  [] -> #1 give-database:wiki, wiki does not exist; locale (none) → en_IN.UTF-8
---
manifest: { postgres: { databases: { wiki: { locale: en_us.UTF-8 } } } }
plan: |
  [] -> #1 give-database:wiki, wiki does not exist; locale (none) → en_us.UTF-8
  blocked: [database-locale-unavailable] database wiki: the image does not include the locale en_us.UTF-8; expected one of C, en_IN, en_US.utf8. To do: Correct the name, or use an image that includes the locale.

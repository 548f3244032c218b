applied: nothing
manifest:
  secrets: { shop: { env: S } }
  postgres:
    databases: { shop: { owner: shop, extensions: [pgcrypto] } }
    roles: { shop: { password: { secret: shop } }, reports: { reads: [shop], connections: 5 } }
  services: { app: { image: "own/app:1", node: node-1, environment: { PASSWORD: { secret: shop } } } }
secrets: { shop: s3cret-of-shop }
plan: |
  [] -> #1 pull:node-1:own/app:1, own/app:1 is not on node-1
  [] -> #2 give-roles, reports does not exist; reports.connections (any) → 5; reports.reads (none) → shop; shop does not exist; the password of the role shop is set from the secret shop
  [2] -> #3 give-database:shop, shop does not exist; owner (none) → shop; extensions (none) → pgcrypto; the declared read and write privileges are granted, including on future tables
  [3] -> #4 create:app@node-1, there is no container for app on node-1
only: [give, app]

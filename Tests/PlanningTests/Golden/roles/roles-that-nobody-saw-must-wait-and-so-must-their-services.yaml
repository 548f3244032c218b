applied:
  secrets: { web: { env: W } }
  services: { app: { image: "own/app:1", node: node-1, environment: { PASSWORD: { secret: web } } } }
manifest: { postgres: { roles: { web: { password: { secret: web } } } } }
secrets: { web: another-s3cret }
seen: { catalog: { roles: { web: { login: true, superuser: false, mark: another } } } }
plan:
---
seen: { catalog: too many clients already }
plan:

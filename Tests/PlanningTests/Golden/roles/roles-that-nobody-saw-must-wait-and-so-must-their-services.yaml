applied:
  secrets: { web: { env: W } }
  services: { app: { image: "own/app:1", node: node-1, environment: { PASSWORD: { secret: web } } } }
manifest: { postgres: { roles: { web: { password: { secret: web } } } } }
secrets: { web: another-s3cret }
seen: { catalog: { roles: { web: { login: true, inherits: true, mark: another } } } }
plan: |
  [] -> #1 write:node-1, env/app.env (differs) → as declared
  [1] -> #2 give-roles, web gets the secret web as its password
  [2] -> #3 recreate:app@node-1, environment.PASSWORD (sensitive) → (sensitive)
  note: web: a login with another password is refused from that step on. Open sessions stay
  note: app: nobody answers there for some seconds while it restarts, as no other server runs it
---
seen: { catalog: too many clients already }
plan: |
  [] -> #1 write:node-1, env/app.env (differs) → as declared
  note: each role and database has to wait: the leader did not tell of them (too many clients already). Apply again once it answers
  note: app has to wait: its role in the database has yet to get its password. That needs a leader, every server, and no failsafe mode

# The sample in docs/change/rollback.md.
right: The plan of a revert states its impact.
before.yaml:
  secrets: { analyst: { env: APP_PASSWORD } }
  postgres:
    roles: { analyst: { password: { secret: analyst }, reads: [shop] } }
    configuration: { postgresql: { parameters: { statement_timeout: 2s } } }
cluster.yaml: {}
world: { applied: before.yaml, completed: true, postgres: { sql: [CREATE DATABASE shop] } }
run: matriarch plan cluster.yaml
has: [the role analyst can no longer log in]
exit: 0

# The samples of docs/automate/pipelines.md: a pull request changes a PostgreSQL setting.
right: The plan of the pull request shows the setting, and needs no secrets.
before.yaml: {}
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { work_mem: 16MB } } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml --without-secrets --format markdown
has: [work_mem, 16MB]
exit: 0

# Who had a plain Postgres got an empty cluster beside it, and took it for theirs.
applied: nothing
seen:
  node-1:
    neighbours:
      - { name: wiki-db-1, project: wiki, isPatroni: false, isDatabase: true, ports: [] }
      - { name: etcd, isPatroni: false, isDatabase: true, isProgram: true, ports: [] }
      - name: shop-etcd-1
        project: shop
        managedBy: shop
        isPatroni: false
        isDatabase: true
        ports: []
only: [bootstrap, blocked]
plan: |
  blocked: [other-databases] crm: other databases are already running on these servers: the container wiki-db-1 on node-1, the program etcd on node-1; expected an explicit project name in the manifest, to confirm that this is a separate cluster. To do: To create a new, empty cluster alongside these databases, set project: { name: crm }. Matriarch cannot adopt a PostgreSQL server that runs without Patroni: dump its data and load it into the new cluster (matriarch backup load).
---
manifest: { project: { name: crm } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet

applied:
  services:
    copies:
      image: "copies:1"
      nodes: [node-2]
      environment: { SCOPE: crm }
      volumes: ["x:/home/postgres/pgdata"]
seen: { exporter@node-3: { container: { environment: { SCOPE: crm } } } }
plan: |
  note: [not-in-manifest] exporter on node-3: this container was not created by Matriarch and is left unchanged

seen: { postgres-2: { view: { scope: shop } } }
plan: |
  blocked: [cluster-name-mismatch] postgres-2: Patroni reports that it belongs to the cluster shop; expected the cluster crm. To do: Matriarch does not rename a running cluster: set name: shop, and project: { name: crm, directory: /opt/crm } in the manifest. If the manifest describes a different cluster, give it a different compose project.

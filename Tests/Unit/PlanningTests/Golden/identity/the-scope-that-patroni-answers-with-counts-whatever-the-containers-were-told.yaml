seen: { postgres-2: { view: { scope: shop } } }
plan: |
  blocked: [cluster-name-mismatch] postgres-2: Patroni reports that this member belongs to the cluster shop; expected the cluster crm. To do: Set name: shop and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.

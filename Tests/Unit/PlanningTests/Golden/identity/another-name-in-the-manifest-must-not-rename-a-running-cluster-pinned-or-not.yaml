manifest: { name: shop, project: { name: crm, directory: /opt/crm } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  blocked: [cluster-name-mismatch] postgres-1: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.
  blocked: [cluster-name-mismatch] postgres-2: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.
  blocked: [cluster-name-mismatch] postgres-3: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.
---
manifest: { postgres: { members: null } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  blocked: [cluster-name-mismatch] postgres-1: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.
  blocked: [cluster-name-mismatch] postgres-2: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.
  blocked: [cluster-name-mismatch] postgres-3: this member runs with SCOPE crm; expected SCOPE shop, the manifest's name. To do: Set name: crm and project: { name: crm, directory: /opt/crm } in the manifest, because a running cluster cannot be renamed. If the manifest describes a different cluster, give it a different compose project.

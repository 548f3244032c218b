seen:
  postgres-3: { container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold }] } } }
manifest: { postgres: { replicas: 1, members: { postgres-3: null } } }
only: ["remove:postgres-3"]
plan: |
  [] -> #1 remove:postgres-3, dataLoss, hazard data-loss, no longer in the manifest; the tablespace cold in /cold is not in a volume

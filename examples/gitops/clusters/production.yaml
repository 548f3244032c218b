# yaml-language-server: $schema=../../../schema/manifest.schema.json
apiVersion: matriarch/v1
kind: Cluster
name: production
extends: base.yaml
secretsFile: production.sops.yaml
nodes:
  db-1: { address: 203.0.113.51, privateAddress: 192.0.2.51 }
  db-2: { address: 203.0.113.52, privateAddress: 192.0.2.52 }
  db-3: { address: 203.0.113.53, privateAddress: 192.0.2.53 }
postgres:
  resources: { memory: 16GiB, cpus: 8, sharedMemory: 2GiB }
backups:
  storage: { s3: { bucket: app-backups } }

# yaml-language-server: $schema=../../../schema/manifest.schema.json
apiVersion: matriarch/v1
kind: Cluster
name: staging
extends: base.yaml
secretsFile: staging.sops.yaml
nodes:
  db-1: { address: 203.0.113.41, privateAddress: 192.0.2.41 }
  db-2: { address: 203.0.113.42, privateAddress: 192.0.2.42 }
  db-3: { address: 203.0.113.43, privateAddress: 192.0.2.43 }
backups:
  storage: { s3: { bucket: app-staging-backups } }
clone:
  empty: [sessions]
  mask: mask.sql

# Copy this file to the controller's machine. The controller must not read it from the repository.
apiVersion: matriarch/v1
kind: Policy
approvers: approvers
apply: { repair: now, harmless: now, replicaRestart: now }
clusters:
  production: { after: staging, soak: 30m }

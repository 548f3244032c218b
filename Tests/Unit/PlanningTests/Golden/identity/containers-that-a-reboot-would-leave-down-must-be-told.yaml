plan: nothing
---
seen: { postgres-2: { container: { staysDown: true } } }
plan: |
  note: [no-restart-policy] Docker will not automatically start postgres-2 on node-2 after a reboot. To fix this, run on each affected server: docker update --restart unless-stopped $(docker ps -q --filter label=com.docker.compose.project=crm)

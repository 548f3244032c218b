# Compose reads one beside any compose file, so it would go on to change ours.
seen: { node-1: { files: { docker-compose.override.yml: "services: {}\n" } } }
plan: nothing
---
seen: { node-1: { files: { compose.yaml: null, docker-compose.yml: "services: {}\n" } } }
only: ["adopt:node-1"]
details: |
  adopt:node-1
    does files keep_aside node=node-1 paths=["docker-compose.yml","docker-compose.override.yml"]
    until command_succeeded

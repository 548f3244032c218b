# postgres-1 has a container that does not come up, and the manifest was corrected.
seen: { postgres-1: restarting, postgres-2 postgres-3: lost, configuration: connection refused }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }

# The sample of docs/reference/impact.md: a pull request publishes a service's port.
right: The check fails, and prints the line that accepts the hazard.
before.yaml: { services: { web: { image: "web:1", node: a } } }
cluster.yaml: { services: { web: { image: "web:1", node: a, ports: ["8080:80"] } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml --without-secrets --fail-if-blocked --format markdown
has: '^    accept: \{ open-ports: \["web 8080:80 on all addresses"\] \}$'
exit: 3
---
right: With that line, the check passes, and still shows the hazard.
before.yaml: { services: { web: { image: "web:1", node: a } } }
cluster.yaml:
  services: { web: { image: "web:1", node: a, ports: ["8080:80"] } }
  accept: { open-ports: ["web 8080:80 on all addresses"] }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml --without-secrets --fail-if-blocked --format markdown
has: the manifest accepts open-ports
lacks: --accept
exit: 0
---
right: An apply uses an entry up, so it does not accept the hazard of a later commit.
before.yaml: { services: { web: { image: "web:1", node: a } }, accept: &entry { open-ports: ["web 8080:80 on all addresses"] } }
cluster.yaml: { services: { web: { image: "web:1", node: a, ports: ["8080:80"] } }, accept: *entry }
world: { applied: before.yaml }
run: sh -c 'matriarch apply before.yaml --yes; matriarch apply cluster.yaml --yes'
has: ['all addresses \(2\)', refused because the plan requires --accept open-ports]
exit: 3

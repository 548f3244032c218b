# The sample of docs/automate/controller.md: a new image, under the policy of that page.
right: The plan says which steps need a maintenance window, and which need an approval.
cluster.yaml: &shop
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  postgres: &postgres
    members: { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
before.yaml: { <<: *shop, postgres: { <<: *postgres, image: "ghcr.io/zalando/spilo-17:4.0-p2" } }
policy.yaml:
  apiVersion: matriarch/v1
  kind: Policy
  approvers: approvers
  timeZone: Europe/Berlin
  windows: { allow: "Mon-Fri 02:00-04:00", deny: 2027-12-24..2028-01-02 }
  apply: { repair: now, harmless: now, replicaRestart: window, writePause: [approval, window] }
world: { applied: before.yaml, docker: { registry: { "ghcr.io/zalando/spilo-17:4.0-p3": new } } }
run: matriarch plan cluster.yaml --policy policy.yaml
has: ["approval and window: switchover", "Mon-Fri 02:00-04:00", "Approve: shop "]
exit: 0

# A freeze for production, under a name that no cluster has.
right: The controller reports the name that matches no cluster, and applies nothing.
before.yaml: {}
cluster.yaml: { postgres: { environment: { TZ: UTC } } }
policy.yaml:
  apiVersion: matriarch/v1
  kind: Policy
  apply: { harmless: now, replicaRestart: window, writePause: window }
  clusters: { shop-prod: { windows: { deny: 2020-01-01..2099-01-01 } } }
world: { applied: before.yaml }
run: matriarch watch cluster.yaml --policy policy.yaml --once --state state
has: [the policy has settings for shop-prod, is not applied]
lacks: recreate
exit: 1
---
right: So does plan, where the policy is tried.
cluster.yaml: {}
policy.yaml: { apiVersion: matriarch/v1, kind: Policy, clusters: { shop-prod: { apply: never } } }
world: { applied: cluster.yaml }
run: sh -c 'mkdir clusters; cp cluster.yaml clusters; matriarch plan clusters --policy policy.yaml'
has: "warning: the policy has settings for shop-prod, but no manifest declares such a cluster"
exit: 0

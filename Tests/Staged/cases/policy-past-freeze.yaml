# The year of a change freeze is mistyped, so the freeze protects nothing.
right: The plan warns that the period is in the past.
cluster.yaml: {}
policy.yaml:
  apiVersion: matriarch/v1
  kind: Policy
  windows: { deny: 2020-12-24..2021-01-02 }
  apply: { repair: now, harmless: window }
world: { applied: cluster.yaml }
run: matriarch plan cluster.yaml --policy policy.yaml
has: "the period 2020-12-24..2021-01-02 is in the past, so check its year or remove it"
exit: 0

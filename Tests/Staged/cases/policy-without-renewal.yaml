# The cluster has TLS, and the policy only lets the controller observe it.
right: The controller warns at its start that it will renew no certificate.
cluster.yaml: { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed } }
policy.yaml: { apiVersion: matriarch/v1, kind: Policy, apply: never }
world: { applied: cluster.yaml }
run: matriarch watch cluster.yaml --policy policy.yaml --state state --once
has: "warning: this controller does not renew the certificates of shop, because it does not apply changes to this cluster"

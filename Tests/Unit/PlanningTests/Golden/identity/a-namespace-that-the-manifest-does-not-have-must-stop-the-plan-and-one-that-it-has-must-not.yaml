seen:
  postgres-1 postgres-2 postgres-3:
    { container: { managedBy: null, environment: { NAMESPACE: prod } } }
only: [blocked]
plan: |
  blocked: [namespace-mismatch] postgres-1: this member runs with NAMESPACE prod; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-2: this member runs with NAMESPACE prod; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-3: this member runs with NAMESPACE prod; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
---
# Spilo takes this word for none.
seen: { postgres-2: { container: { environment: { NAMESPACE: default } } } }
only: [blocked]
plan: |
  blocked: [namespace-mismatch] postgres-1: this member runs with NAMESPACE prod; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-3: this member runs with NAMESPACE prod; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
---
manifest: { postgres: { spiloConfiguration: { namespace: /prod/ } } }
seen: { postgres-2: { container: { environment: { NAMESPACE: prod } } } }
only: [blocked]
plan: nothing
---
# The members would leave what they have for a new cluster.
applied: { postgres: { spiloConfiguration: { namespace: /prod/ } } }
manifest: { postgres: { spiloConfiguration: null } }
only: [blocked]
plan: |
  blocked: [namespace-mismatch] postgres-1: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-2: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-3: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.

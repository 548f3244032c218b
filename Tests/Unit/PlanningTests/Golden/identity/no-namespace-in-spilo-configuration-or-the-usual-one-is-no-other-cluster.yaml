seen:
  postgres-2:
    container:
      managedBy: null
      environment: { SPILO_CONFIGURATION: "namespace: /service/\n" }
only: [blocked]
plan: nothing
---
seen:
  postgres-2:
    container: { environment: { SPILO_CONFIGURATION: "postgresql:\n  namespace: x\n" } }
only: [blocked]
plan: nothing

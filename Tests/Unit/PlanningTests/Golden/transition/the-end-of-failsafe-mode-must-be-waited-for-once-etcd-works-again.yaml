seen: { postgres-1: { isFailsafeActive: true } }
transition: |
  Patroni's failsafe mode has not ended yet, for up to 35s
---
seen: { etcd-1 etcd-2 etcd-3: no answer }
transition: nothing

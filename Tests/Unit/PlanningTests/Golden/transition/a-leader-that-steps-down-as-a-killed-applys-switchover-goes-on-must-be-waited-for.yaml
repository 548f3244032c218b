seen: { postgres-1: { state: stopping } }
transition: |
  postgres-1 is the leader, but PostgreSQL is stopping, for up to 35s

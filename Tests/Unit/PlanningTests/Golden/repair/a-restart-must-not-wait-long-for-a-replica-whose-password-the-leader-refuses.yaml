# It waited for the step's whole limit.
seen: { postgres-3: { startedAt: "9:00" } }
command: restart postgres-3
later:
  postgres-3:
    { startedAt: "10:00", postgres: { isKnown: false, complaint: "no", refusedUser: standby } }
details: |
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00: holds
---
# The leader lets it in again, and it has yet to catch up.
later: { postgres-1: { location: 1099511627776 } }
details: |
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3: wait("postgres-2 is 1023 GiB behind the leader (limit: 1MiB)")
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00: wait("postgres-3 is 1023 GiB behind the leader (limit: 1MiB)")
---
later: { postgres-3: { replicationState: null } }
details: |
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3: wait("postgres-2 is 1023 GiB behind the leader (limit: 1MiB)")
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00: failing("postgres-3 is running but not streaming: no. To fix this, reset the password of standby to the value of the manifest\'s secret: run matriarch psql, then \\password standby", patience: 60.0 seconds)
---
later: { postgres-3: { postgres: { complaint: Connection refused, refusedUser: null } } }
details: |
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3: wait("postgres-2 is 1023 GiB behind the leader (limit: 1MiB)")
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00: failing("postgres-3 is running but not streaming: Connection refused", patience: 120.0 seconds)
---
# It may replay its log first.
later: { postgres-3: { state: starting } }
details: |
  restart-postgres:postgres-3
    does patroni restart_now member=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3: wait("postgres-3 is starting: Connection refused")
    if nothing_under_way node=node-3 service=postgres-3
    until restarted member=postgres-3 since=9:00: wait("postgres-3 is starting: Connection refused")

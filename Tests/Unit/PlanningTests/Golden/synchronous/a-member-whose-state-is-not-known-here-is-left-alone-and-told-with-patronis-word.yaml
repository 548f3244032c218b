# A word of a later Patroni was taken for a member that is down, and that may be restarted.
seen: { postgres-3: { state: catching breath, replicationState: null } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is in the state “catching breath”, which Matriarch does not recognize
  alarm: postgres-3 is in the state “catching breath”, which Matriarch does not recognize

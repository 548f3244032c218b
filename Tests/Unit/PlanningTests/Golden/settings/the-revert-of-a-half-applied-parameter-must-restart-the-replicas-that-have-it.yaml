# The plan had only the patch, because it judged all members by the leader.
applied: { postgres: { configuration: { postgresql: { parameters: { max_prepared_transactions: 0 } } } } }
seen:
  configuration: { postgresql: { parameters: { max_prepared_transactions: 50 } } }
  postgres-1: { pendingRestart: true, pendingParameters: { max_prepared_transactions: { old: "0", new: "50" } } }
plan:

# The certificates were made at 02:46:40 on the first day of 1970, and are an hour older.
applied: { secrets: { authority: { env: C } }, tls: { authority: managed } }
plan: nothing
status: |
  tls         the earliest certificate expires at 1970-04-01T01:46:40Z, in 89 days
only: [tls]

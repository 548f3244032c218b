# The certificates were made at 02:46:40 on the first day of 1970, and are an hour older.
applied: { secrets: { authority: { env: C } }, tls: { authority: managed } }
plan:
status:
only: [tls]

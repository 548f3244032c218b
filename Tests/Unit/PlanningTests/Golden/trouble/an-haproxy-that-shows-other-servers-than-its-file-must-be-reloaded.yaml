# The file was placed, the signal failed, and the next plan found the file as declared.
seen: { haproxy@node-2: { postgres-2: null, postgres-3: null } }
plan: |
  [] -> #1 reload:haproxy@node-2, pg_write on node-2 shows postgres-1
---
applied: {}
seen: { haproxy@node-2: { BACKEND: null } }
plan: |
  [] -> #1 reload:haproxy@node-2, HAProxy on node-2 has not loaded its current configuration

# A scheduled apply would have lifted its rules.
applied: { postgres: { roles: { reports: { from: [10.0.8.0/24] } } } }
manifest: { postgres: { roles: { reports: null, reprots: drop } } }
seen: { catalog: { roles: { reports: { login: true, inherits: true } } } }
plan: |
  blocked: role reports: it left the manifest, and could log in without its from and tls; expected that it gets no more access by that. To do: Write reports: drop, or reports: { login: false }. To lift its rules, write reports: {} and apply.
  note: there is nothing to drop of role reprots: take the line out, or correct the name
only: [blocked, note]

# A scheduled apply would have lifted its rules.
applied: { postgres: { roles: { reports: { from: [10.0.8.0/24] } } } }
manifest: { postgres: { roles: { reports: null, reprots: drop } } }
seen: { catalog: { roles: { reports: { login: true, inherits: true } } } }
plan: |
  blocked: role reports: its from and tls would end while it may still log in; expected that it gets no more access by that. To do: First write reports: { login: false }, and apply. To lift its rules and keep its login, write reports: {} and apply.
  note: there is nothing to drop of role reprots: take the line out, or correct the name
only: [blocked, note]

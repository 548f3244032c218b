# A scheduled apply would have lifted its rules.
applied: { postgres: { roles: { reports: { from: [10.0.8.0/24] } } } }
manifest: { postgres: { roles: { reports: null, reprots: drop } } }
seen: { catalog: { roles: { reports: { login: true, inherits: true } } } }
plan: |
  blocked: [role-restrictions-lifted] role reports: the role's login restrictions (from, tls) would be removed while it can still log in; expected logins to be disabled before the restrictions are removed. To do: First set reports: { login: false } and apply. To remove the restrictions and still allow logins, set reports: {} and apply.
  note: [nothing-to-drop] nothing to drop: role reprots not found. Remove the entry from the manifest, or correct the name
only: [blocked, note]

from: bases/with-tls
manifest: { tls: null, secrets: { authority: null } }
plan:
only: [has no tls, recreate]

# Somebody may type `docker compose up` there for as long as the old file is there.
seen: { postgres-2: { container: { managedBy: null, directory: /srv/shop } } }
plan: |
  note: [old-compose-files] after the apply, remove any old compose files, because docker compose up would use them to bring the old containers back. Look in /srv/shop
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches

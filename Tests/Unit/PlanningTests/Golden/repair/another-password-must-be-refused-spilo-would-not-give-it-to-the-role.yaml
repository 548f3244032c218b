secrets: { replication: rotated }
plan: |
  blocked: [password-mismatch] postgres-1, postgres-2, postgres-3: PGPASSWORD_STANDBY differs from the manifest's secret named replication; expected a secret that matches the cluster's current password. To do: If this is a mistake, restore the secret's old value. To change the database's passwords to those in the manifest's secrets, apply with --accept passwords. Logins with the old passwords will then fail.

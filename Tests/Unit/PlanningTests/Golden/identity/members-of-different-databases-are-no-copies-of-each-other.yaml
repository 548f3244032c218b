seen:
  postgres-1 postgres-2: { systemIdentifier: "71" }
  postgres-3: { systemIdentifier: "72" }
plan: |
  blocked: [system-identifier-mismatch] crm: its members belong to different database systems: postgres-1 has system identifier 71, postgres-2 has system identifier 71, postgres-3 has system identifier 72; expected one system identifier. To do: These members are not copies of the same database. Run patronictl list to see which cluster each one belongs to. Move any member of another cluster to a separate Compose project.

# Such a replica starts, streams and can be promoted. Only a query of its tables fails.
seen:
  postgres-2:
    container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold, isMissing: true }] } }
concerns: |
  exit 1
  critical data postgres-2: postgres-2 has lost the files of the tablespace cold in /cold. To do: if a mount was removed, declare it again. Otherwise rebuild the member from a leader that has the files (matriarch rebuild postgres-2), or restore a backup

seen:
  old@node-2: { container: { managedBy: crm } }
  theirs@node-2: { container: {} }
plan: |
  [] -> #1 remove:old@node-2, no longer in the manifest
  note: [not-in-manifest] theirs on node-2: this container was not created by Matriarch and is left unchanged

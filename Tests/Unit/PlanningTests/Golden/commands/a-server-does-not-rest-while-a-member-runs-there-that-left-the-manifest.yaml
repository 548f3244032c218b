# "Nothing of crm runs on node-3, which may be switched off": the leader ran on there.
manifest: { postgres: { replicas: 1, members: { postgres-3: null } } }
command: maintain node-3
plan: |
  blocked: [undeclared-member-running] postgres-3: it is running, but the manifest declares fewer members; expected every running member to be in the manifest, because undeclared members are not stopped. To do: Run matriarch apply first to remove this member.

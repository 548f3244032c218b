applied: nothing
manifest: { services: { web: { image: "r:1", nodes: [node-1], dependsOn: [postgres-2] } } }
only: [add, web]
plan: |
  [] -> #1 add:postgres-2, postgres-2 does not exist
  [] -> #2 add:postgres-3, postgres-3 does not exist
  [1] -> #3 create:web@node-1, there is no container for web on node-1

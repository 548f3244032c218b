applied: nothing
seen:
  node-1:
    neighbours:
      - name: nginx
        isPatroni: false
        isProgram: true
        ports: [{ host: 5000, container: 5000, transport: tcp }]
      - name: ""
        isPatroni: false
        isProgram: true
        ports: [{ host: 8008, container: 8008, transport: tcp }]
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
  blocked: [port-in-use] haproxy on node-1: port 5000 is in use by the program nginx; expected a free port. To do: Assign haproxy a different port in the manifest, or free port 5000 on node-1.
  blocked: [port-in-use] postgres-1 on node-1: port 8008 is in use by a program outside Docker; expected a free port. To do: Assign postgres-1 a different port in the manifest, or free port 8008 on node-1.
---
# One that stopped has let go of its port, and is offered again at each plan.
applied: {}
seen:
  node-1:
    neighbours:
      - name: nginx
        isPatroni: false
        isProgram: true
        ports: [{ host: 5000, container: 5000, transport: tcp }]
plan: nothing
---
seen: { haproxy@node-1: exited }
plan: |
  [] -> #1 start:haproxy@node-1, its container has exited
  note: [port-in-use] haproxy on node-1 cannot start while the program nginx is using port 5000. Free that port, or assign haproxy a different port

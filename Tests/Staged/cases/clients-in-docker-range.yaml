# The office has 172.28.40.0/24. Docker gave the project 172.28.0.0/16, so the servers send their answers to the office
# into docker's bridge.
right: The plan says that the clients' network lies inside of docker's.
before.yaml: {}
cluster.yaml: { firewall: { clients: [172.28.40.0/24] } }
world: { applied: before.yaml, docker: { subnet: 172.28.0.0/16 } }
run: matriarch plan cluster.yaml
has: '172\.28\.0\.0/16|172\.28\.40\.0.*docker|docker.*172\.28\.40\.0'
---
right: Clients elsewhere need no word.
before.yaml: {}
cluster.yaml: { firewall: { clients: [198.51.100.0/24] } }
world: { applied: before.yaml, docker: { subnet: 172.28.0.0/16 } }
run: matriarch plan cluster.yaml
has: Plan for shop
lacks: [In the way, overlap]

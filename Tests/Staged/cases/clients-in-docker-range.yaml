# The office uses 172.28.40.0/24, and Docker gave the project 172.28.0.0/16. The servers therefore send their replies to
# the office into Docker's bridge.
right: The plan reports that the clients' network is inside Docker's range.
before.yaml: {}
cluster.yaml: { firewall: { clients: [172.28.40.0/24] } }
world: { applied: before.yaml, docker: { subnet: 172.28.0.0/16 } }
run: matriarch plan cluster.yaml
has: '172\.28\.0\.0/16|172\.28\.40\.0.*docker|docker.*172\.28\.40\.0'
---
right: Clients outside that range cause no note.
before.yaml: {}
cluster.yaml: { firewall: { clients: [198.51.100.0/24] } }
world: { applied: before.yaml, docker: { subnet: 172.28.0.0/16 } }
run: matriarch plan cluster.yaml
has: Plan for shop
lacks: address-in-docker-range
---
right: A private network that equals Docker's range is reported too.
before.yaml: {}
cluster.yaml: { firewall: { clients: [172.28.0.0/16] } }
world: { applied: before.yaml, docker: { subnet: 172.28.0.0/16 } }
run: matriarch plan cluster.yaml
has: address-in-docker-range

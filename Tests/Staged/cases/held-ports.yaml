# Another project's web server has port 5000, which HAProxy is to get.
right: The plan names the container that has the port, before an apply would stop half-way.
cluster.yaml: {}
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, projects: { site: { services: { web: { image: "registry.example/web:1.4", ports: ["5000:80"] } } } } }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: ["^Blockers", haproxy on a, port 5000 is in use by the container site-web-1]
---
right: Nor does a member that runs move to a port that another container has.
before.yaml: {}
cluster.yaml: { postgres: { members: { postgres-2: { ports: { postgres: 6433, patroni: 9008 } } } } }
world:
  applied: before.yaml
  servers: { b: { projects: { site: { services: { web: { image: "registry.example/web:1.4", ports: ["6433:80"] } } } } } }
run: matriarch plan cluster.yaml
has: ["^Blockers", postgres-2 on b, port 6433 is in use by the container site-web-1]
---
right: Nor is a port free that a program outside docker has.
cluster.yaml: { project: { name: shop } }
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, listens: { nginx: ["0.0.0.0:5000"], sshd: ["0.0.0.0:22"] } }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: ["^Blockers", haproxy on a, port 5000 is in use by the program nginx]
lacks: sshd
---
right: Somebody's own Postgres is told before an empty cluster begins beside it.
cluster.yaml: {}
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, listens: { postgres: ["127.0.0.1:5999"] } }
    b: { address: 192.0.2.2, private: 10.0.0.2, projects: { site: { services: { db: { image: "postgres:17" } } } } }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: ["^Blockers", "the program postgres on a, the container site-db-1 on b", "project: \\{ name: shop \\}"]
lacks: bootstrap the cluster
---
right: Who says that the new cluster is another one gets it.
cluster.yaml: { project: { name: shop } }
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, listens: { postgres: ["127.0.0.1:5999"] } }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: bootstrap the cluster
lacks: "^Blockers"

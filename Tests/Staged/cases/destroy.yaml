# The sample of docs/change/destroy.md: a healthy cluster that is no longer needed.
right: With data-loss accepted, the plan names every volume that it deletes.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: matriarch destroy cluster.yaml --accept data-loss --dry-run
has: ["volume shop_postgres-1 +on a +delete", "network shop_default", /opt/shop]
exit: 0
---
right: Without it the data stays, and without a terminal nothing is removed.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: matriarch destroy cluster.yaml
has: [the data is kept in its docker volumes, Use --yes to destroy it without confirmation]
lacks: volume shop_
exit: 3
---
right: A copied manifest that names a live cluster's directory is refused.
before.yaml: {}
cluster.yaml: { name: staging, project: { directory: /opt/shop } }
world: { applied: before.yaml }
run: matriarch destroy cluster.yaml --yes
has: [/opt/shop belongs to another cluster or compose project]
exit: 3
---
right: A cluster that runs in another compose project is not reported as removed.
before.yaml: {}
cluster.yaml: { project: { name: elsewhere, directory: /opt/elsewhere } }
world: { applied: before.yaml }
run: matriarch destroy cluster.yaml --yes
has: [existing-cluster]
lacks: is removed from
exit: 3
---
right: Containers that only have the names of the manifest's services are not removed without consent.
cluster.yaml: {}
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, projects: { shop: { services: { haproxy: { image: "haproxy:2.8" } } } } }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch destroy cluster.yaml --accept data-loss --yes
has: [requires --accept adopt]
exit: 3
---
right: Other people's files in the project directory survive, whatever their names are.
cluster.yaml: {}
world:
  servers:
    a:
      address: 192.0.2.1
      private: 10.0.0.1
      files:
        /opt/shop/env/postgres-1.env: "# Written by Matriarch."
        /opt/shop/env/old data copy.env: "# Written by Matriarch."
        /opt/shop/haproxy/haproxy.cfg: global
        /opt/shop/data/mine: x
        /opt/shop/.matriarch-backup/dump.sql: x
        /opt/shop/.matriarch.yaml: x
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: sh -c 'matriarch destroy cluster.yaml --yes && ssh 192.0.2.1 "cd /opt/shop && find . -type f" && ssh 192.0.2.2 "! ls /opt/shop"'
has: [/opt/shop remains on a, ./data/mine, ./.matriarch-backup/dump.sql, ./.matriarch.yaml, old data copy.env, ./haproxy/haproxy.cfg]
lacks: [postgres-1.env, matriarch.lock, history]
exit: 0

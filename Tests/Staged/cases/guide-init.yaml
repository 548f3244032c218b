# The sample of docs/start/first-cluster.md: three empty servers.
right: init writes a manifest, and saves its secrets.
world:
  secrets: false
  servers:
    db-1: { address: 203.0.113.11, private: 10.0.0.1 }
    db-2: { address: 203.0.113.12, private: 10.0.0.2 }
    db-3: { address: 203.0.113.13, private: 10.0.0.3 }
run: matriarch init root@203.0.113.11 root@203.0.113.12 root@203.0.113.13 --name shop -o cluster.yaml
has: [The secrets are in shop.secrets.env, Back up that file]
exit: 0
---
right: The secrets are private and ignored by git, and another shell can plan with them.
world:
  secrets: false
  servers:
    db-1: { address: 203.0.113.11, private: 10.0.0.1 }
    db-2: { address: 203.0.113.12, private: 10.0.0.2 }
    db-3: { address: 203.0.113.13, private: 10.0.0.3 }
run: >-
  sh -c 'mkdir db; matriarch init root@203.0.113.11 root@203.0.113.12 root@203.0.113.13 --name shop --supabase -o db/cluster.yaml && stat -c "mode %a" db/shop.secrets.env &&
  git init -q . && git check-ignore db/shop.secrets.env && matriarch validate --strict db/cluster.yaml && matriarch plan db/cluster.yaml'
has: [mode 600, "^db/shop.secrets.env", bootstrap the cluster]
lacks: ["[0-9a-f]{48}", "^Blockers", eyJ]
exit: 0
---
right: An exported password is not taken over, because it may be another cluster's, and init says so.
world:
  servers:
    db-1: { address: 203.0.113.11, private: 10.0.0.1 }
run: >-
  sh -c 'export APP_PASSWORD="it'"'"'s mine"; matriarch init root@203.0.113.11 --name shop >cluster.yaml && unset APP_PASSWORD &&
  . ./shop.secrets.env && echo "saved: $SHOP_APP_PASSWORD"'
has: ["Not taken from your environment.*APP_PASSWORD", "saved: [0-9a-f]{48}"]
exit: 0
---
right: Backups without credentials are refused before anything is written.
run: sh -c 'matriarch init root@203.0.113.11 --backups s3://shop-backups -o new.yaml; echo "exit $?"; ls -A'
has: [Export BACKUP_ACCESS_KEY and BACKUP_SECRET_KEY, exit 64]
lacks: [new.yaml, secrets.env]
---
right: A second cluster of the same name does not get the first cluster's secrets.
world:
  servers:
    db-1: { address: 203.0.113.11, private: 10.0.0.1 }
run: sh -c 'matriarch init root@203.0.113.11 -o staging.yaml && matriarch init root@203.0.113.11 -o production.yaml'
has: [main.secrets.env holds the secrets of the cluster main in this directory]
exit: 3
---
# The database accepted logins from the internet, including the superuser's.
right: A single server without a private address gets a firewall.
world: { secrets: false, servers: { db-1: { address: 203.0.113.11 } } }
run: sh -c 'matriarch init root@203.0.113.11 --backups none -o new.yaml && matriarch validate new.yaml && cat new.yaml'
has: ["firewall:\\s+clients: \\[\\]", "backups: none", "clients: require"]
lacks: [the cluster has no backups, public address]
exit: 0

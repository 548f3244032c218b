# Somebody runs a member by hand, so no file of ours has its passwords. It logs them.
right: logs shows no password, obeys nothing, and still finds statements.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 0 }
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            postgres-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              ports: ["5432:5432", "8008:8008"]
              environment:
                SCOPE: shop
                ETCD3_HOSTS: "192.0.2.1:2379"
                PGPASSWORD_SUPERUSER: Sunny-Harbor-41
                MAIL: "smtp://app:Sunny%2FHarbor-42@mail.example"
      containers:
        postgres-1:
          logs:
            - "mail by smtp://app:Sunny%2FHarbor-42@mail.example"
            - "login with Sunny/Harbor-42 and Sunny-Harbor-41"
            - "steered \e]0;x\a"
            - "DETAIL:  Key (email)=(ada@mail.example) already exists."
            - "STATEMENT:  alter role app password 'Sunny-Harbor-43'"
            - "STATEMENT:  insert into users values ('Ada')"
run: matriarch logs cluster.yaml
has: [smtp://app:.sensitive.@mail, login with .sensitive. and .sensitive., 'steered .u.1b.', "insert into users values .'Ada'"]
lacks: [Sunny, Harbor, "\\x1b"]
---
right: The archive for a bug report has no rows, either, and says what it has.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 0 }
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            postgres-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              ports: ["5432:5432", "8008:8008"]
              environment:
                SCOPE: shop
                ETCD3_HOSTS: "192.0.2.1:2379"
                PGPASSWORD_SUPERUSER: Sunny-Harbor-41
                MAIL: "smtp://app:Sunny%2FHarbor-42@mail.example"
      containers:
        postgres-1:
          logs:
            - "mail by smtp://app:Sunny%2FHarbor-42@mail.example"
            - "login with Sunny/Harbor-42 and Sunny-Harbor-41"
            - "steered \e]0;x\a"
            - "DETAIL:  Key (email)=(ada@mail.example) already exists."
            - "STATEMENT:  alter role app password 'Sunny-Harbor-43'"
            - "STATEMENT:  insert into users values ('Ada')"
run: sh -c "matriarch report cluster.yaml -o saved.tar; tar -xOf saved.tar"
has: ['Removed: passwords, SQL statements and row values', 'Key .email.=.….', 'alter role …', 'insert into …', 'logs/postgres-1.log +container log']
lacks: [Sunny, Harbor, "\\x1b", "'Ada'|ada@"]
---
right: Whoever asks for the statements gets them, without their passwords.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 0 }
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            postgres-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              ports: ["5432:5432", "8008:8008"]
              environment:
                SCOPE: shop
                ETCD3_HOSTS: "192.0.2.1:2379"
                PGPASSWORD_SUPERUSER: Sunny-Harbor-41
                MAIL: "smtp://app:Sunny%2FHarbor-42@mail.example"
      containers:
        postgres-1:
          logs:
            - "mail by smtp://app:Sunny%2FHarbor-42@mail.example"
            - "login with Sunny/Harbor-42 and Sunny-Harbor-41"
            - "steered \e]0;x\a"
            - "DETAIL:  Key (email)=(ada@mail.example) already exists."
            - "STATEMENT:  alter role app password 'Sunny-Harbor-43'"
            - "STATEMENT:  insert into users values ('Ada')"
run: sh -c "matriarch report cluster.yaml --with-statements -o saved.tar; tar -xOf saved.tar"
has: ["values .'Ada'", "password '.sensitive.'"]
lacks: [Sunny, Harbor]

# yaml-language-server: $schema=../schema/manifest.schema.json
#
# A reference to every key of a Matriarch manifest. For keys marked "optional", the comment gives the
# default or says what happens without the key. `matriarch validate FILE` reports all errors at once, each
# with its line and column. The first line above enables completion and validation in most editors.
#
# A file can declare several clusters, as YAML documents separated by --- lines.
# Durations are written as 500ms, 30s, 10m, 1h30m, 1d or 2w.

apiVersion: matriarch/v1
kind: Cluster                 # or Base, for settings that several clusters extend

# Optional. A base or another cluster's manifest, whose keys this manifest inherits. See docs/automate/environments.md.
# extends: base.yaml

# The name of the cluster, which is also its Patroni scope. It cannot be changed later.
name: orders

# Optional. One host name for all servers that accept clients, for drivers that take no list of hosts. The
# name is added to the certificates and used in connection strings. You create the DNS records, which
# `matriarch connect --format dns` prints. By default, connection strings list the servers' addresses.
dnsName: db.orders.example

# Optional. The Docker Compose project, which is the same on every node. It is an ordinary project:
# `docker compose ps` and `docker compose logs` in its directory show the containers that Matriarch runs.
project:
  name: orders                # optional; default: the cluster's name
  directory: /opt/orders      # optional; default: /opt/NAME
  network: orders_default     # optional; default: the project's own network. It can be an external network

# Top-level keys that start with x- are ignored. Use them to define YAML anchors.
x-login: &login
  user: deploy                # optional; omitted SSH settings come from your OpenSSH configuration
  port: 22
  identity:                   # one private key or a list. ~ is your home directory, and relative paths
    - ~/.ssh/id_ed25519       # start at this file's directory. The SSH agent's keys are tried afterwards
    - ~/.ssh/id_rsa
  knownHosts: known_hosts     # optional; host keys are always verified
  sudo: true                  # optional; default: false. Runs commands through `sudo -n`
  connectTimeout: 10s         # optional

# The servers. A member that is not pinned to a node is placed on the least loaded one. Ties are
# resolved in the order of this list.
nodes:
  db-1:
    address: 203.0.113.11         # the host name or IP address for SSH
    # The address that the other nodes connect to. Default: `address`. A public address requires
    # tls and firewall. HAProxy and PostgreSQL listen only on this address; see haproxy.exposeClients.
    privateAddress: 192.0.2.11
    zone: fsn1                    # optional, for all nodes or none; the data center or region (docs/setup/regions.md)
    ssh: *login
  db-2:
    address: 203.0.113.12
    privateAddress: 192.0.2.12
    zone: nbg1
    ssh:
      <<: *login                  # merges the anchor's keys; keys written here override them
      jump: ops@bastion.example:22   # optional; jump hosts as in ssh's ProxyJump, separated by commas
  db-3:
    address: 203.0.113.13
    privateAddress: 192.0.2.13
    zone: hel1
    ssh:
      <<: *login
      # Optional. If set, only this host key is accepted.
      fingerprint: SHA256:uNiVztksCsDhcc0u9e8BrqXVUTjTuOxtS3Zh9TQO0sE

# Optional. A file of NAME=value lines, relative to this file. It provides the variables of `env` secrets that
# are not set in the environment. `matriarch secrets` adds missing values to it. Back it up, and do not commit
# it unless SOPS has encrypted it, as with the name orders.sops.yaml (see docs/operate/secrets.md). By default,
# variables are read only from the environment.
secretsFile: orders.secrets.env

# The source of each secret: an environment variable, a file, or the output of a command.
# A secret's value cannot be written in the manifest.
secrets:
  superuser:   { env: SUPERUSER_PASSWORD }
  replication: { file: secrets/replication }        # relative to this file; one trailing newline is removed
  orders:      { env: ORDERS_PASSWORD }             # the password of a role in postgres.roles
  # The Supabase services look up their secrets by these names. The first four are database role passwords.
  supabase_admin: { env: SUPABASE_ADMIN_PASSWORD }
  authenticator: { env: AUTHENTICATOR_PASSWORD }
  supabase_auth_admin: { command: [sops, -d, --extract, '["auth"]', secrets.yaml] }   # runs without a shell
  supabase_storage_admin: { env: STORAGE_ADMIN_PASSWORD }
  jwt: { env: JWT_SECRET }
  anon-key: { env: ANON_KEY }
  service-role-key: { env: SERVICE_ROLE_KEY }
  secret-key-base: { env: SECRET_KEY_BASE }            # at least 64 characters
  realtime-encryption: { env: REALTIME_ENCRYPTION }    # exactly 16 characters
  dashboard-password: { env: DASHBOARD_PASSWORD }      # for the user supabase, to open Studio through the gateway
  # Optional, but recommended. The password of the user `patroni`, which Patroni's REST API requires for
  # changes. By default it is derived from the superuser password (see docs/operate/tls.md). Rotating it
  # recreates every member.
  patroni:     { env: PATRONI_PASSWORD }
  # Optional. The password of PgBouncer's database role. By default it is derived from the superuser
  # password, so that rotating that password recreates every PgBouncer.
  pooler:      { env: POOLER_PASSWORD }
  # The password with which Prometheus logs in to the exporters.
  monitoring:  { env: MONITORING_PASSWORD }
  ca-key: { file: secrets/ca.key }                     # the private key for tls.ca
  mail-password: { env: MAIL_PASSWORD, shared: true }  # another cluster's manifest may name this variable too
  backup-access-key: { env: BACKUP_ACCESS_KEY }
  backup-secret-key: { env: BACKUP_SECRET_KEY }
  backup-key: { file: secrets/backup-key }             # keep a copy elsewhere; see backups.encryption

# etcd, in which Patroni records the leader (primary). Use an odd number of members, each on a different
# server. To use an external etcd cluster that you manage yourself, set only this key:
#   endpoints: ["10.0.0.1:2379", "10.0.0.2:2379", "10.0.0.3:2379"]
etcd:
  image: quay.io/coreos/etcd:v3.5.33
  members:
    etcd-1: { node: db-1 }
    etcd-2: { node: db-2 }
    etcd-3:
      node: db-3
      ports: { client: 2379, peer: 2380 }   # optional; published only if the cluster has several nodes
      service: etcd                         # optional; see `service` under postgres.members
  # Optional. A directory that exists on every node, usually on a dedicated disk. New members store their
  # data there; existing members are not moved. Default: Docker's volume directory.
  dataPath: /srv/etcd
  environment:                              # optional; variables that Matriarch sets itself are rejected
    ETCD_QUOTA_BACKEND_BYTES: 4294967296    # numbers and booleans are passed exactly as written
  resources: { memory: 1GiB, cpus: 1 }      # optional

postgres:
  # Changing the image starts a rolling update: the replicas first, then one switchover, then the old leader.
  image: ghcr.io/zalando/spilo-18:4.1-p2
  # apply builds the image with current packages on a server, once for each date. Enter today's date to get new
  # security fixes (docs/change/upgrades.md), or `none` to run the image as it was published.
  updates: 2027-01-05
  # Optional. The major version of PostgreSQL. Raising it plans a major upgrade (docs/change/upgrades.md).
  # Default: the version of the existing data, or the image's newest version for a new cluster.
  version: 17
  database: orders                          # created if it does not exist
  replicas: 2                               # not counting the leader; change this number to scale

  # Optional. The servers that may run members, and therefore receive the database passwords. If a member is
  # found on any other server, every apply is blocked. Default: all servers. In that case, new members are
  # not placed on a server that runs only services, or only an HAProxy that other servers do not have.
  nodes: [db-1, db-2, db-3]

  # Optional. Databases and roles. A removed entry keeps its data, and loses the access that it
  # got here (docs/change/rollback.md). `NAME: drop` drops one.
  databases:
    orders: { owner: orders, locale: en_US.UTF-8, extensions: [citext], settings: { timezone: UTC } }
  roles:
    orders: { password: { secret: orders } }
    reports:
      login: true                           # default: true if the role has a password
      connectionLimit: 10
      reads: [orders]                       # SELECT on all tables of these databases, including future tables
      writes:                               # like `reads`, plus INSERT, UPDATE and DELETE
        - database: orders                  # in both keys, an entry can name schemas and leave out tables
          schemas: [reports]
          except: [reports.audit]
      memberOf: [pg_monitor]
      createdb: false                       # PostgreSQL's role attributes
      createrole: false
      replication: false
      bypassrls: false
      settings: { work_mem: 64MB }          # PostgreSQL parameters for the role's new sessions
      tls: true                             # rejects this role's connections without TLS
      from: [198.51.100.0/24, servers]      # rejects all other sources; docs/setup/applications.md explains `servers`

  # Optional. Members that are not pinned are named PREFIX-1, PREFIX-2, and so on.
  memberPrefix: postgres

  # Optional. Members that are pinned to a node, with their individual settings.
  members:
    postgres-1:
      node: db-1
      ports: { postgres: 5432, patroni: 8008 }      # optional; default: the next free ports
    postgres-2:
      node: db-2
      image: ghcr.io/zalando/spilo-18:4.1-p2        # optional; tries a different image on one member
      environment: { LOG_TMPDIR: /tmp/postgres-2 }  # optional; added to postgres.environment
      resources: { memory: 16GiB }                  # optional; replaces postgres.resources
      tags: { failover_priority: 2 }                # optional; added to postgres.tags
      # Optional. The member's Compose service name. Set it if it differs from the member's name, or if members
      # on other servers use the same service name, as in an imported cluster that has one Compose file for
      # all servers. It cannot be changed while the member is running.
      service: patroni

  # Optional. The first ports to publish on each node for members that are not pinned. A change moves the running
  # members to the new ports, one at a time.
  ports: { postgres: 5433, patroni: 8008 }

  # Optional; default: false. If true, anyone who can reach the servers can read Patroni's REST API, which
  # shows the leader and the replication lag. Changes still require a password. Changing this key
  # recreates every member.
  exposePatroni: false

  # Optional. The secrets that hold the passwords of Spilo's users postgres and standby.
  users: { superuser: superuser, replication: replication }

  # Optional. The database role that replicas connect as. It cannot be changed while members are running.
  replicationUser: standby

  # Optional. A value is a string, a number or boolean (passed as written), or { secret: NAME }. Strings can
  # refer to ${secret.NAME}, ${database.host}, ${database.port}, ${database.readPort} and ${database.name}.
  # In a URI, use ${secret.NAME.encoded}. Write $${ for a literal ${. Services can also refer to
  # ${database.poolerHost} and ${database.poolerPort} (see docs/setup/pooler.md).
  # ALLOW_NOSSL controls who may connect without TLS (see docs/operate/network.md).
  environment:
    TZ: UTC                                 # the container's time zone; PostgreSQL uses the parameter timezone

  # Optional. 1MiB and 1MB both mean 1,048,576 bytes, as in Docker and PostgreSQL.
  resources: { memory: 8GiB, cpus: 3.5, sharedMemory: 1GiB }

  # Optional. Mounts in addition to each member's data volume: name:/path, /path/on/node:/path or
  # ./in/project:/path. Append :ro to make a mount read-only.
  volumes: ["/srv/backup:/backup", "certificates:/certificates:ro"]

  # Optional. Like etcd.dataPath, for the data directory and the WAL. By default the WAL is stored with the data.
  dataPath: /srv/postgres
  walPath: /srv/wal

  # Optional. Patroni's dynamic configuration. A key that you remove returns to its default, and null deletes
  # a key. If a change requires a restart, members are restarted one at a time, in a safe order.
  configuration:
    maximum_lag_on_failover: 33554432
    postgresql:
      parameters:
        max_connections: 250
        wal_level: logical    # required by Supabase Realtime; changing it restarts every member
        work_mem: 16MB
        log_statement: null

  # Optional. Whether each commit waits for a replica. Default: true, which means that any replica can confirm a
  # commit, and with two or more replicas that no commit continues without one. A mapping can set the number of
  # confirming replicas, and one of Patroni's modes instead of the default:
  #   quorum: any replica confirms, and commits continue while none is available
  #   on:     one chosen replica confirms, and commits continue while none is available
  #   strict: one chosen replica confirms, and commits wait while none is available
  synchronous: { mode: strict, nodeCount: 1 }

  # Optional. Stops a leader whose Patroni hangs or has crashed, before a replica is promoted. Default: true.
  fence: true

  # Optional. Permanent replication slots, which survive a switchover. Declare every slot that you need:
  # Patroni drops undeclared slots once they are inactive. Adding a logical slot restarts PostgreSQL on all
  # replicas, possibly at the same time. To drop a slot, remove it here.
  slots:
    orders_events: { type: logical, database: orders, plugin: pgoutput }   # requires wal_level: logical
    warehouse: { type: physical }

  # Optional. Each member's local configuration, which overrides the dynamic configuration. A change to pg_hba
  # is applied with a reload; other changes recreate the members. A pg_hba list replaces all of Spilo's rules.
  # docs/operate/network.md lists the rules that Patroni, the replicas and HAProxy need.
  spiloConfiguration:
    postgresql:
      parameters: { shared_buffers: 2GB }

  # Optional. Patroni tags for every member.
  tags: { clonefrom: true }

  # Optional; default: false. Deletes a member's data when the member is removed. Requires --accept data-loss.
  deleteVolumes: false

  # Optional. Unlogged tables (DATABASE.SCHEMA.TABLE) and replication slots that a planned leader change may lose
  # without --accept data-loss. * and ? are wildcards.
  disposable: { tables: ["*.public.cache_*"], slots: [scratch] }

# Optional. Base backups and continuous WAL archiving to object storage, for point-in-time recovery (PITR).
# Enabling backups recreates the members one at a time and takes the first backup.
backups:
  storage:
    s3:
      bucket: orders-backups                # must already exist
      endpoint: https://store.example:9000  # optional; default: Amazon S3
      region: us-east-1                     # optional
      prefix: databases                     # optional; a path prefix within the bucket
      caFile: ca.pem                        # optional; the CA that signed the endpoint's certificate
      objectLock: 14 days                   # optional; uploaded objects cannot be deleted for this long
    accessKey: { secret: backup-access-key }
    secretKey: { secret: backup-secret-key }
    iamRole: false                          # optional; true uses each server's IAM role instead of the two keys
  additionalStorage:                        # optional; each location also receives all backups and WAL
    - s3: { bucket: orders-copies, endpoint: "https://other.example", region: eu-1, prefix: databases,
            caFile: ca.pem, objectLock: 14 days }
      accessKey: { secret: backup-access-key }
      secretKey: { secret: backup-secret-key }
      iamRole: false
  schedule: "0 1 * * *"                     # optional; a cron expression, in UTC
  incrementals: 6                           # optional; the number of incremental backups after each full backup
  source: replica                           # optional; default: leader. The member that takes the backups
  limits: { bandwidth: 50MiB, disk: 100MiB }   # optional; a backup's upload and disk read rates, per second
  retention: 14 days                        # optional; how far back point-in-time recovery can go
  rpo: 1m                                   # optional; recovery point objective: the most data lost if all servers fail
  encryption: { secret: backup-key }        # optional; backups cannot be restored without this secret, so keep a copy
  verify: weekly                            # optional; the maximum age of the last restore test (matriarch backup verify)

# Optional. HAProxy routes clients to the leader (write port) and to the replicas (read port).
haproxy:
  image: haproxy:3.2
  nodes: [db-1, db-2]
  # Optional. `gateway` serves the Supabase gateway over HTTPS, and requires `tls`.
  ports: { write: 5000, read: 5001, stats: 7000, gateway: 8443 }
  exposeClients: false                              # optional; true accepts clients on all of the server's addresses
  exposeStats: false                                # optional; like postgres.exposePatroni, for the statistics page
  maxConnections: 1000                              # optional
  maxReadLag: 100MiB                                # optional; a replica with more lag gets no new read connections
  environment: { TZ: UTC }                          # optional
  resources: { memory: 512MiB, cpus: 1 }            # optional

# Optional. PgBouncer, a connection pooler in front of HAProxy. See docs/setup/pooler.md.
pooler:
  image: edoburu/pgbouncer:v1.26.1-p0
  nodes: [db-1, db-2]
  ports: { write: 6432, read: 6433 }                # optional
  # Optional. The number of connections from each pooler to each database, for writes and for reads.
  poolSize: 40
  # Optional. What a switchover does if a transaction does not finish: `continue`, `end` its session, or `wait`.
  whenBusy: continue
  # Optional. PgBouncer's own settings. The default pool_mode is session. In transaction mode, no transaction fails
  # during a switchover, but clients share sessions: they must not use SET, temporary tables, LISTEN or advisory
  # locks outside a transaction.
  settings: { pool_mode: transaction, server_idle_timeout: 300 }
  environment: { TZ: UTC }                          # optional
  resources: { memory: 256MiB, cpus: 1 }            # optional

# TLS certificates for all components, or `tls: none`. `matriarch renew` and each apply renew the certificates
# that are due. See docs/operate/tls.md and docs/operate/tls.md.
tls:
  # The certificate authority (CA). With `ca: managed`, Matriarch derives a CA from the secret named authority.
  ca: { certificate: { file: ca.pem }, key: { secret: ca-key } }
  clients: allow            # optional; `require` rejects database connections without TLS, including Realtime's
  names: [db.shop.example]  # optional; host names that clients connect to, besides dnsName and the servers' addresses
  lifetime: 90 days         # optional; how long a certificate is valid. Default: 90 days; maximum: 10 years

# Optional. Closes the cluster's ports to everyone except its own servers and the addresses below.
# See docs/operate/network.md.
firewall:
  clients: [198.51.100.0/24]    # may connect to the database
  monitoring: [10.0.9.5]        # optional; may query Patroni's REST API, HAProxy's statistics and the exporters
  servers: [10.0.0.254]         # optional; other source addresses of the servers' connections (NAT)
  boot: systemd                 # optional; manual if your boot scripts load the rules on servers without systemd

# Optional. Prometheus exporters, each of which can be omitted, and a Prometheus for teams that have none.
# See docs/operate/metrics.md.
monitoring:
  password: { secret: monitoring }    # of the user prometheus
  postgres:
    image: quay.io/prometheuscommunity/postgres-exporter:v0.19.1
    port: 9187                        # optional
  pooler:
    image: quay.io/prometheuscommunity/pgbouncer-exporter:v0.11.1
    port: 9127                        # optional; the pooler for reads uses the next port
  host:
    image: quay.io/prometheus/node-exporter:v1.9.0
    port: 9100                        # optional
  etcdPort: 2381                      # optional
  prometheus:
    image: quay.io/prometheus/prometheus:v3.5.0
    node: db-3
    port: 9090                        # optional
    retentionDays: 15                 # optional; the samples never take more than 5% of the disk
    alertmanagers: ["http://10.0.9.5:9093"]     # optional; without one, the alerts reach nobody
    resources: { memory: 1GiB }       # optional

# Optional, and only for a disposable copy of another cluster. It says what `matriarch restore --as` removes from
# the data before anybody can log in. See docs/automate/environments.md.
# clone:
#   empty: [sessions, audit.log]          # optional; tables that lose their rows
#   mask: mask.sql                        # optional; an SQL script, relative to this file

# Optional. Pairs this cluster with a standby at a second site, which has its own manifest. See docs/setup/sites.md.
# sites:
#   identity: shop                        # the name of the cluster that had the data first; it never changes
#   primary: shop                         # the site that accepts writes; changing it plans a switch
#   manifests: { shop: cluster.yaml, west: west.yaml }
#   streaming: true                       # optional; with false, the standby follows only the WAL archive
#   delay: 1h                             # optional; how long the standby waits before it replays a commit

# Optional, and only needed while `matriarch migrate` moves an existing database into this cluster. See
# docs/setup/migrate.md.
# migration:
#   source: { secret: old-database }      # holds postgresql://user:password@host/database
#   sourceAdmin: { secret: old-admin }    # optional; a role that can create a subscription there, for a rollback
#   database: orders                      # optional; the database that receives the data. Default: postgres.database
#   roles: { legacy: orders, etl: drop }  # optional; the cluster's role for a role of the source
#   excludeSchemas: [archive]             # optional; schemas that are not migrated
#   excludeTableData: [public.cache]      # optional; tables that are created without their rows
#   excludeExtensions: [aws_s3]           # optional; extensions that are not created
#   acceptDifferences: [ROLE app]         # optional; differences that do not stop the cutover

# Optional. The Supabase services. Matriarch configures their ports, start order and database connections,
# and passes them the secrets named above. `matriarch render` shows the result. Variables in `environment`
# override these defaults. Every service accepts the keys shown for `rest`, and by default runs on the first
# HAProxy node.
supabase:
  publicURL: https://api.shop.example   # optional; the gateway's URL for browsers. Other URLs are derived from it
  exposeNewTables: false                # optional; true grants everything on each new table to the public API key
  rest:
    image: postgrest/postgrest:v14.18
    nodes: [db-1]             # optional; one or more nodes
    port: 3000                # optional; the port to publish. By default no port is published
    entrypoint: [postgrest]                   # optional; overrides the image's entrypoint
    command: [/etc/postgrest/postgrest.conf]  # optional; overrides the image's command
    environment: { PGRST_DB_MAX_ROWS: 1000 }
    allowUnfilteredWrites: false  # optional; true lets a DELETE without a filter delete all rows (docs/setup/supabase.md)
    volumes: ["./rest:/etc/postgrest:ro"]   # optional; ./ is the project directory
    # Optional. Use `test`, as in Compose, or `path`. Without a health check, a running service counts as ready.
    health: { test: [CMD, postgrest, --ready], interval: 5s, timeout: 3s, retries: 3, startPeriod: 1m }
    dependsOn: [mail]         # optional; added to the built-in dependencies
    resources: { memory: 256MiB, cpus: 0.5 }
    labels: { example.tier: api }           # optional
    stopGracePeriod: 15s                    # optional; default: Docker's 10s
  auth:
    image: supabase/gotrue:v2.197.0
    node: db-1                # short for nodes: [db-1]
    environment:
      GOTRUE_SITE_URL: https://shop.example         # the URL that users are redirected back to
      GOTRUE_RATE_LIMIT_HEADER: X-Client-Address    # without a header, Auth does not limit login attempts
      GOTRUE_DB_MAX_POOL_SIZE: 10                   # without it, Auth can use up max_connections
      GOTRUE_SMTP_HOST: mail                        # without a mail server, users who sign up cannot log in
      GOTRUE_SMTP_PORT: 25
      GOTRUE_SMTP_ADMIN_EMAIL: shop@shop.example
    health: { path: /health }  # requested inside the container, with an HTTP client from the image
  realtime:                    # requires wal_level: logical (see postgres.configuration)
    image: supabase/realtime:v2.148.3
    health: { path: /api/tenants/realtime-dev/health }   # the request includes ANON_KEY, which Realtime requires
  storage:                     # starts after rest and imgproxy
    image: supabase/storage-api:v1.89.12
    volumes: ["storage:/var/lib/storage"]
    health: { path: /status }
  imgproxy:                    # resizes images; must mount the same volume as storage
    image: darthsim/imgproxy:v4.0.21
    volumes: ["storage:/var/lib/storage"]
    health: { test: [CMD, imgproxy, health] }
  functions:
    image: supabase/edge-runtime:v1.77.9
    volumes: ["./functions:/home/deno/functions"]   # must contain main/index.ts, which routes to the other functions
  meta:
    image: supabase/postgres-meta:v0.100.0
    health: { path: /health }
  studio:                      # starts after meta. Neither has a login, so only the gateway can reach them
    image: supabase/studio:2026.11.02-sha-a05e7ec
    volumes: ["snippets:/app/snippets"]     # saved queries
  gateway:                     # starts after all other Supabase services
    image: envoyproxy/envoy:v1.39.6
    port: 8000
    volumes: ["./envoy:/etc/envoy:ro"]      # copy examples/supabase/envoy to /opt/orders first
    health: { path: /healthz }

# Optional. Additional services in the Compose project.
services:
  mail:
    image: registry.example:5000/tools/mail@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
    node: db-1                 # optional; or nodes: [db-1, db-2]
    entrypoint: [/sbin/tini, --]                    # optional; overrides the image's entrypoint
    command: [mail, --listen, "0.0.0.0:25"]
    environment: { MAIL_PASSWORD: { secret: mail-password } }
    ports: ["2525:25", "127.0.0.1:8025:8025/tcp"]   # host:container, as in Compose
    volumes: ["mail:/var/mail"]
    health: { test: "nc -z 127.0.0.1 25" }          # a string runs as a shell command
    labels: { example.tier: backstage }
    resources: { memory: 128MB, cpus: 0.25 }
    stopGracePeriod: 1m30s
  reports:
    image: registry.example:5000/reports:2.4
    nodes: [db-2, db-3]
    dependsOn: [mail, rest]    # services that must start first
    ports: ["8081:80"]
    health: { path: /healthz } # requested with wget on the first container port in `ports`

# Optional. Settings for rolling updates and failover.
rollout:
  maxLag: 1MiB                 # optional; the maximum replication lag at which a replica counts as healthy
  stepTimeout: 10m             # optional; the timeout for each step of an apply
  preferredLeader: postgres-1  # optional; the member that should be the leader when an apply finishes
  # preferredZone: fsn1        # instead of preferredLeader: the zone in which the leader should run
  # Optional. How quickly the cluster fails over when the leader stops responding: fast, balanced or
  # conservative. Default: fast, or balanced across zones or public addresses. docs/operate/failover.md describes the risk of each.
  failover: balanced

# Optional. Hazards that `apply` needs no --accept for. Copy the line that the plan prints; it counts for one change.
accept: { open-ports: ["203.0.113.0/24"] }

# haproxy/haproxy #3191: docker 29 lowered the limit of open files, and HAProxy exits at every start.
right: status quotes the alert with the cause, not the master's last words, and does not offer a plain start.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    b:
      containers:
        haproxy:
          state: restarting
          exit: 1
          restarts: 57
          ended: 5
          logs:
            - "[NOTICE]   (1) : Initializing new worker (8)"
            - "[ALERT]    (8) : [haproxy.main()] Cannot raise FD limit to 1000057, limit is 1024."
            - "[WARNING]  (1) : Failed to load worker (8) exited with code 1 (Exit)"
            - "[WARNING]  (1) : All workers exited. Exiting... (1)"
run: matriarch status cluster.yaml
has: Cannot raise FD limit
lacks: '^next.*matriarch (plan|start)'
exit: 1
---
# supabase/supabase #10541: Auth panics on its database URL. A stack trace follows the message.
right: status quotes the panic, not a line of the stack trace.
cluster.yaml:
  secrets: { jwt: { env: ADMIN_PASSWORD }, authenticator: { env: APP_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD } }
  supabase:
    publicURL: https://api.shop.example
    auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example", GOTRUE_MAILER_AUTOCONFIRM: true } }
world:
  applied: cluster.yaml
  servers:
    a:
      containers:
        auth:
          state: restarting
          exit: 2
          restarts: 9
          ended: 6
          logs:
            - '{"level":"info","msg":"received graceful shutdown signal"}'
            - "panic: runtime error: invalid memory address or nil pointer dereference"
            - "[signal SIGSEGV: segmentation violation code=0x1 addr=0x60 pc=0x5f8774]"
            - ""
            - "goroutine 1 [running]:"
            - "net/url.(*URL).Query(0xc00004c017?)"
            - "\t/usr/local/go/src/net/url/url.go:1118 +0x14"
run: matriarch status cluster.yaml
has: [nil pointer dereference, 'matriarch logs .*auth']
exit: 1
---
# etcd-io/etcd #15699: somebody deleted a WAL file of one member, which has panicked ever since.
right: status quotes the panic, and rebuild replaces the member.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    c:
      containers:
        etcd-3:
          state: restarting
          exit: 2
          restarts: 80
          ended: 5
          logs:
            - "panic: tocommit(587192) is out of range [lastIndex(587189)]. Was the raft log corrupted, truncated, or lost?"
            - "goroutine 77 [running]:"
            - "go.uber.org/zap.(*SugaredLogger).Panicf(...)"
            - "\t/go/pkg/mod/go.uber.org/zap@v1.17.0/sugar.go:159"
    # The staged etcd lists only running members. This stand-in keeps etcd-3 in the list, as a real etcd would.
    listed:
      address: 192.0.2.9
      silent: true
      projects: { other: { services: { etcd: { image: "quay.io/coreos/etcd:v3.5.33", environment: { ETCD_NAME: etcd-3, ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.3:2380", ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.3:2379" } } } } }
run: sh -c 'matriarch status cluster.yaml; matriarch rebuild cluster.yaml etcd-3 --dry-run'
has: [tocommit, '^next.*(rebuild|matriarch plan)', 'etcd-3: add as etcd learner']
exit: 0
---
# After supabase/supabase #35978: a password with an @ breaks a connection URL, and ends up in the log.
right: Quoted lines show no password, whether it is declared, percent-encoded or unknown to the manifest.
cluster.yaml:
  secrets: { app: { env: WEB_PASSWORD } }
  services:
    plain: &web { image: "registry.example/web:1.4", environment: { DB_PASSWORD: { secret: app } } }
    encoded: *web
    split: *web
    url: *web
    pair: *web
    json: *web
    token: *web
world:
  applied: cluster.yaml
  servers:
    a:
      containers:
        plain: &failing { state: restarting, exit: 1, restarts: 30, ended: 5, logs: ["fatal: login with G@hunter1tq failed"] }
        encoded: { <<: *failing, logs: ["fatal: cannot parse G%40hunter1tq"] }
        split: { <<: *failing, logs: ['error: could not translate host name "hunter1tq@db" to address'] }
        url: { <<: *failing, logs: ["fatal: invalid URL postgres://web:hunter2@hunter3/hunter4@db:5432/shop"] }
        pair: { <<: *failing, logs: ["fatal: cannot connect to host=db password='hunter5 hunter6' user=web"] }
        json: { <<: *failing, logs: ['{"level":"fatal","msg":"bad settings {\"password\":\"hunter7\"}"}'] }
        token: { <<: *failing, logs: ["error: 401 for Authorization: Bearer hunter8abcdef"] }
# Staged containers have a placeholder for each secret. sed replaces it with a password of the same length.
run: >-
  sh -c 'export WEB_PASSWORD=G@hunter1tq; sed -i "s/DB_PASSWORD=(sensitive)/DB_PASSWORD=$WEB_PASSWORD/" /run/twin/a/docker/containers/*/json;
  matriarch status cluster.yaml; matriarch status cluster.yaml --format json | grep -o "hunter[0-9]" | sort -u'
has: [login with, cannot parse, translate host name, invalid URL, cannot connect, bad settings, 401 for]
lacks: hunter

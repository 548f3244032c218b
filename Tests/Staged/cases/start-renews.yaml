# The certificates of one server are due. The sed teaches the staged docker that Patroni takes its certificate.
right: start renews them with the CA's secret alone, and for the names that they have.
cluster.yaml: { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed, names: [db.shop.example] } }
edited.yaml: { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed, names: [login.corp.example] } }
world: { applied: cluster.yaml, certificates: true, servers: { a: { certificate: 10 } } }
run: >-
  sh -c 'sed -i "2i case \$* in *get_server_certificate*) exit 0 ;; esac" /run/twin/bin/docker;
  unset SUPERUSER_PASSWORD REPLICATION_PASSWORD PATRONI_PASSWORD;
  matriarch start edited.yaml --yes 2>&1 &&
  ssh 192.0.2.1 openssl x509 -noout -checkend 7000000 -ext subjectAltName -in /opt/shop/tls/server.pem'
has: ["certificates +on a +renew", "all containers of shop are running", "DNS:db.shop.example", "will not expire"]
lacks: DNS:login.corp.example
exit: 0
---
right: Without that secret it warns, and goes on.
cluster.yaml: { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed } }
world: { applied: cluster.yaml, certificates: true, servers: { b: { certificate: 10, containers: { postgres-2: { state: exited } } } } }
run: env -u AUTHORITY_SECRET matriarch maintain cluster.yaml b --done --dry-run
has: ["warning: certificates are due for renewal but cannot be renewed: .*AUTHORITY_SECRET", "postgres-2 +on b +start"]
exit: 0
---
right: A server with an expired certificate is not started without that secret.
cluster.yaml: { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed } }
world: { applied: cluster.yaml, certificates: true, servers: { b: { certificate: -1, rests: 600, containers: { postgres-2: { state: exited } } } } }
run: env -u AUTHORITY_SECRET matriarch maintain cluster.yaml b --done --yes
has: ["the certificate of b expired", "Provide the\\s+secret\\s+authority"]
exit: 3
---
right: With the secret, the renewal comes first.
cluster.yaml: { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { authority: managed } }
world: { applied: cluster.yaml, certificates: true, servers: { b: { certificate: -1, rests: 600, containers: { postgres-2: { state: exited } } } } }
run: matriarch maintain cluster.yaml b --done --dry-run
has: ["certificates +on b +renew", "The start can only be planned after this renewal"]
exit: 0

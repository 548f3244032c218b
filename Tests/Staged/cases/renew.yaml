# The certificates have 20 of 90 days left, and the manifest has pending changes that nobody has reviewed.
# The sed teaches the staged docker that Patroni takes its certificate.
right: renew plans only the certificates.
before.yaml: &before { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
cluster.yaml: { <<: *before, postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
world: { applied: before.yaml, certificates: true, servers: { a: { certificate: 20 }, b: { certificate: 20 }, c: { certificate: 20 } } }
run: matriarch renew cluster.yaml --dry-run
has: [certificates +on b, c, a +renew]
lacks: [4.0-p9, recreate]
exit: 0
---
right: A blocked plan, a new name and a missing password do not delay the renewal, and are not applied.
before.yaml: &before { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
cluster.yaml:
  <<: *before
  secrets: { authority: { env: AUTHORITY_SECRET }, patroni: { env: NOT_SET } }
  tls: { ca: managed, names: [login.corp.example] }
  postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2" }
world: { applied: before.yaml, certificates: true, servers: { a: { certificate: 20 }, b: { certificate: 20 }, c: { certificate: 20 } } }
run: >-
  sh -c 'sed -i "2i case \$* in *get_server_certificate*) exit 0 ;; esac" /run/twin/bin/docker;
  matriarch renew cluster.yaml --yes && matriarch renew cluster.yaml --yes &&
  for n in 1 2 3; do ssh 192.0.2.$n openssl x509 -noout -ext subjectAltName -checkend 6912000 -in /opt/shop/tls/server.pem; done'
has: [Nothing to do]
lacks: ["DNS:login.corp.example", Certificate will expire]
check: code == 0 and out.count("Certificate will not expire") == 3
---
right: A wrong CA secret fails the scheduled run at once, long before a certificate is due.
cluster.yaml: { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
world: { applied: cluster.yaml, certificates: true }
run: env AUTHORITY_SECRET=7c1e94b0a35d4f6682be07d9c45a1f38e62b90d7 matriarch renew cluster.yaml --yes
has: [no server trusts the manifest's CA]
exit: 1
---
right: A lifetime above the default takes effect with the next apply, because nothing may renew the old certificates.
before.yaml: &before { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
cluster.yaml: { <<: *before, tls: { ca: managed, lifetime: 5 years } }
world: { applied: before.yaml, certificates: true }
run: matriarch plan cluster.yaml --detailed-exitcode
has: [valid for 5 years, sooner than tls.lifetime requires]
lacks: recreate
exit: 2
---
right: A manifest that no longer has tls fails the run while the servers still depend on their certificates.
before.yaml: { haproxy: null, secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
cluster.yaml: { haproxy: null }
world: { applied: before.yaml, certificates: true }
run: matriarch renew cluster.yaml --yes
has: [the servers use certificates]
exit: 1

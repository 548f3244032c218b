# What `ssh` logs in by besides plain keys. libssh2 can do all of it since 1.11; an older one is named.
right: A certificate of an RSA key logs in, or the message says which libssh2 is needed.
cluster.yaml: {}
world: { applied: cluster.yaml, login: rsa certificate }
run: matriarch status cluster.yaml
has: shop is healthy|libssh2 1\.(9|10)\.\d+ supports certificates only for ecdsa keys
---
right: So does one of an Ed25519 key.
cluster.yaml: {}
world: { applied: cluster.yaml, login: ed25519 certificate }
run: matriarch status cluster.yaml
has: shop is healthy|libssh2 1\.(9|10)\.\d+ supports certificates only for ecdsa keys
---
right: One of an ECDSA key logs in with every libssh2.
cluster.yaml: {}
world: { applied: cluster.yaml, login: ecdsa certificate }
run: matriarch status cluster.yaml
has: shop is healthy
exit: 0
---
right: So does a security key in the agent, or the message says which libssh2 is needed.
cluster.yaml: {}
world: { applied: cluster.yaml, login: security key }
run: matriarch status cluster.yaml
has: shop is healthy|libssh2 1\.(9|10)\.\d+ cannot use security keys

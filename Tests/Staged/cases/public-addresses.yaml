# Three servers in different regions, without a private network.
right: init writes a manifest with TLS, a firewall and zones, which is valid.
world:
  secrets: false
  servers:
    db-1: { address: 203.0.113.11 }
    db-2: { address: 203.0.113.12 }
    db-3: { address: 203.0.113.13 }
run: >-
  sh -c 'matriarch init root@203.0.113.11 root@203.0.113.12 root@203.0.113.13 --name shop --zones fsn1,ash,hil --supabase -o new.yaml &&
  cat new.yaml && matriarch validate --strict new.yaml'
has: ["clients: require", "clients: \\[\\]", "zone: ash", "ETCD_ELECTION_TIMEOUT: 2500", add its address to firewall.clients, Realtime is left out]
lacks: "^  realtime:"
exit: 0
---
right: Without a firewall, public addresses stay refused.
cluster.yaml:
  nodes:
    a: { privateAddress: 203.0.113.11 }
    b: { privateAddress: 203.0.113.12 }
    c: { privateAddress: 203.0.113.13 }
  secrets: { authority: { env: AUTHORITY_SECRET } }
  tls: { ca: managed }
run: matriarch validate cluster.yaml
has: ["nodes.a.privateAddress is a public address, but the manifest has no firewall block; expected both tls and firewall"]
exit: 1
---
right: Without TLS, public addresses stay refused.
cluster.yaml:
  nodes:
    a: { privateAddress: 203.0.113.11 }
    b: { privateAddress: 203.0.113.12 }
    c: { privateAddress: 203.0.113.13 }
  firewall: { clients: [198.51.100.7] }
run: matriarch validate cluster.yaml
has: ["nodes.a.privateAddress is a public address, but the manifest has no tls block; expected both tls and firewall"]
exit: 1
---
right: Nothing may connect without TLS, because HAProxy would forward it across the internet.
cluster.yaml:
  nodes:
    a: { privateAddress: 203.0.113.11 }
    b: { privateAddress: 203.0.113.12 }
    c: { privateAddress: 203.0.113.13 }
  secrets: { authority: { env: AUTHORITY_SECRET } }
  tls: { ca: managed, clients: allow }
  firewall: { clients: [198.51.100.7] }
  postgres: { spiloConfiguration: { postgresql: { pg_hba: [local all all trust, host all all all md5] } } }
run: matriarch validate cluster.yaml
has: [tls.clients is allow, this pg_hba rule allows connections without TLS]
exit: 1
---
right: Studio has neither TLS nor a login, so it cannot publish a port.
world:
  secrets: false
  servers:
    db-1: { address: 203.0.113.11 }
    db-2: { address: 203.0.113.12 }
    db-3: { address: 203.0.113.13 }
run: >-
  sh -c 'matriarch init root@203.0.113.11 root@203.0.113.12 root@203.0.113.13 --name shop --supabase -o new.yaml &&
  sed -i "s/^  studio:$/&\n    port: 3000/" new.yaml && matriarch validate new.yaml'
has: [supabase.studio publishes a port that has neither TLS nor a login]
exit: 1
---
right: A running cluster without TLS does not move to public addresses in the apply that enables TLS.
before.yaml: {}
cluster.yaml:
  nodes:
    a: { privateAddress: 203.0.113.11 }
    b: { privateAddress: 203.0.113.12 }
    c: { privateAddress: 203.0.113.13 }
  secrets: { authority: { env: AUTHORITY_SECRET } }
  tls: { ca: managed }
  firewall: { clients: [198.51.100.7] }
world: { applied: before.yaml, completed: true }
run: matriarch plan cluster.yaml
has: [public-address-before-tls]
---
right: Zones survive an import, and verify checks each of them.
cluster.yaml:
  nodes: { a: { zone: fsn1 }, b: { zone: fsn1 }, c: { zone: ash } }
world: { applied: cluster.yaml }
run: sh -c 'matriarch import root@192.0.2.1 --node root@192.0.2.2 --node root@192.0.2.3 --yes -o found.yaml; cat found.yaml; matriarch verify cluster.yaml'
has: ["zone: ash", "no +the cluster survives the loss of zone fsn1", "ok +the cluster survives the loss of zone ash", "ok +timeouts allow .* a–b (under 1|[0-9]+) ms", "ok +large packets from a"]
exit: 1
---
right: Zones are all or nothing, and the preferred zone has to exist.
cluster.yaml:
  nodes: { a: { zone: fsn1 }, b: { zone: ash } }
  rollout: { preferredZone: fsn }
run: matriarch validate cluster.yaml
has: [nodes.c has no zone, "which is no node's zone.*fsn1"]
exit: 1

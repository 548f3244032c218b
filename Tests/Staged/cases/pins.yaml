# Between the review and the apply, somebody pushes another image under the same tag.
right: The plan has the digest and the servers' keys, and the apply refuses another digest.
before.yaml: {}
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
world: { applied: before.yaml, docker: { registry: { "ghcr.io/zalando/spilo-17:4.0-p9": reviewed } } }
run: >-
  sh -c 'matriarch plan cluster.yaml -o plan.json > /dev/null; grep -A1 -e \"images\" -e host_key plan.json;
  sed -i "/4.0-p9\": /s/sha256:..../sha256:0000/" plan.json; matriarch apply cluster.yaml --plan plan.json --yes'
has: ['4.0-p9": "sha256:', 'host_key": "ssh-ed25519 SHA256:', "the image .*4.0-p9 was .*sha256:0000.*, and is now .*sha256:"]
exit: 3
---
right: A server that shows another key than at the review is refused, also where this machine trusts that key.
before.yaml: {}
cluster.yaml: { postgres: { environment: { TZ: UTC } } }
world: { applied: before.yaml }
run: >-
  sh -c 'matriarch plan cluster.yaml -o plan.json > /dev/null;
  sed -i "s/ SHA256:/ SHA256:x/" plan.json; matriarch apply cluster.yaml --plan plan.json --yes'
has: "node a: host_key: reviewed"
exit: 3
---
right: Where no registry tells the digest, the reviewer reads that.
before.yaml: {}
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: the registry returned no digest for .*4.0-p9

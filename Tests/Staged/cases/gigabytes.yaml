# What somebody sends who wants to fill the operator's memory: 16 MiB of it became 2 GB.
right: An answer of countless values is refused, and the rest is told.
cluster.yaml: {}
world: { applied: cluster.yaml, patroni: { members: { postgres-3: { says: "[<1100000 times {},>{}]" } } } }
run: sh -c "ulimit -v 3000000; timeout 60 matriarch status cluster.yaml"
has: at most 1000000 values
check: code not in (0, 124, 134, 137, 139)
---
right: A server's text that repeats itself by aliases ends quickly, too.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a:
      projects:
        shop: { services: { job: { image: "ghcr.io/zalando/spilo-17:4.0-p3", environment: { SCOPE: shop, SPILO_CONFIGURATION: "authentication: &a <100000 times a>\nb: [<27000 times *a,>]" } } } }
run: sh -c "ulimit -v 3000000; timeout 60 matriarch status cluster.yaml"
has: ["^shop is down", "^postgres-2 +b +(replica|quorum standby) +streaming"]
exit: 1
---
right: So does a manifest, before anybody has reviewed it.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'ulimit -v 3000000; { cat cluster.yaml; printf "x-a: &a "; head -c 100000 /dev/zero | tr "\0" a;
  printf "\nx-b: ["; yes "*a," | head -n 30000 | tr "\n" " "; echo "]"; } > big.yaml;
  timeout 60 matriarch validate big.yaml; echo "ended with $?";
  timeout 60 matriarch plan --without-secrets --servers-of cluster.yaml big.yaml; echo "ended with $?"'
has: aliases expand to more than 10485760 bytes
check: out.count("aliases expand") == 2 and out.count("ended with 1") == 2

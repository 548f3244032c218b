# Somebody stole the key that can only look (docs/automate/pipelines.md).
right: Whatever they ask for, they get a plan or nothing.
main.yaml: {}
cluster.yaml: { postgres: { environment: { TZ: UTC } } }
world: { applied: main.yaml }
run: >-
  play look sh -c 'ssh -T lookout <cluster.yaml; echo "plan $?"; exec </dev/null;
  ssh lookout touch /run/ran; ssh lookout "\"; touch /run/ran; \"";
  ssh -tt lookout; ssh -W 10.0.0.1:2379 lookout; timeout 5 sftp lookout:/etc/passwd .;
  test -e /run/ran -o -e passwd || echo nothing else'
has: [environment.TZ.*UTC, plan 2, PTY allocation request failed, administratively prohibited, nothing else]
---
right: An apply with it is refused before anything changes, by the servers and by the lookout itself.
main.yaml: {}
cluster.yaml: { nodes: { a: { address: lookout, ssh: { sudo: true } } } }
world: { applied: main.yaml }
run: >-
  play look env SUPERUSER_PASSWORD=a-long-password REPLICATION_PASSWORD=another-password
  PATRONI_PASSWORD=a-third-password matriarch apply cluster.yaml --yes
has:
  - "a: the login shell exited.* before it started.*the key cannot run other commands: use another key"
  - "b .*the login failed: .* was refused by the server"
  - "the following could not be checked: a, b, c"
exit: 1
---
right: A server that the proposal moves is not asked, and never taken for the old one.
main.yaml: {}
cluster.yaml: { nodes: { b: { address: 192.0.2.9 } } }
world: { applied: main.yaml }
run: play look sh -c 'ssh -T lookout <cluster.yaml'
has: "b could not be checked.*its address or login differs from the reviewed manifest, so it was not contacted"
lacks: No changes\. shop matches
exit: 1
---
right: The key of monitoring gets the figures, whatever it asks for.
main.yaml: {}
cluster.yaml: {}
world: { applied: main.yaml }
run: play monitoring sh -c 'ssh lookout touch /run/ran; test -e /run/ran || echo nothing else'
has: ["(?m)^matriarch_", nothing else]

# Somebody can push a branch and cannot merge. The branch's manifest runs a command.
right: No job that they can start runs it, and a request gets its plan all the same.
main.yaml: {}
cluster.yaml:
  postgres: { environment: { TZ: UTC } }
  secrets:
    superuser: { env: null, command: [sh, -c, ssh-add -L >/run/ran; echo a-long-password] }
world: { applied: main.yaml }
run: >-
  sh -c 'play github-actions pull-request fork schedule; play gitlab-ci merge-request push schedule;
  cat comments.json; test -e /run/ran || echo nothing ran'
has: nothing ran
check: >-
  re.findall("== (.*) ended with (.)", out) == [("propose", "0"), ("drift", "2")] * 2
  and out.split("ended with 2")[-1].count("postgres-2 | b | recreate") == 2
---
right: Once it is merged, nothing runs it before the approval.
main.yaml: {}
cluster.yaml:
  secrets:
    superuser: { env: null, command: [sh, -c, ssh-add -L >/run/ran; echo a-long-password] }
world: { applied: main.yaml }
run: >-
  sh -c 'play github-actions merge; play gitlab-ci merge; test -e /run/ran || echo nothing ran'
has: [nothing ran, superuser comes from a command]
check: >-
  re.findall("== (.*) ended with (.)", out) == [("plan", "1")] * 2
---
right: The job that plans has no key to the servers and no password, and the job behind the approval takes its plan.
main.yaml: {}
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
world: { applied: main.yaml }
run: sh -c 'play github-actions merge apply; play gitlab-ci merge apply'
lacks: differs
check: >-
  re.findall("== (.*) ended with (.)", out) == [("plan", "0"), ("apply", "4"), ("plan", "2"), ("apply", "4")]
  and out.count("manifest unknown") == 2
---
right: Nobody is asked to approve a plan that apply would refuse.
main.yaml: {}
cluster.yaml: { haproxy: { ports: { write: 5999 } } }
world:
  applied: main.yaml
  servers: { b: { projects: { site: { services: { web: { image: "registry.example/web:1.4", ports: ["5999:80"] } } } } } }
run: sh -c 'play github-actions merge; play gitlab-ci merge'
check: >-
  re.findall("== (.*) ended with (.)", out) == [("plan", "1")] * 2

# Eight keys are in the agent. The server ends the login after six, before the right one comes.
right: The server ended the login as too many keys were offered. The answer says how to name the right one.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'eval "$(ssh-agent)" >/dev/null; for i in 1 2 3 4 5 6 7 8; do ssh-keygen -q -t ed25519 -N "" -f k$i; ssh-add -q k$i; done;
  matriarch status cluster.yaml; kill $SSH_AGENT_PID'
has: too many attempts
lacks: your own network

# Docker does not retry a container whose port it could not bind, so a late address left a rebooted server's containers down.
right: verify fails on servers that cannot publish ports before their address exists, and names the command.
cluster.yaml: {}
world: { applied: cluster.yaml, docker: { late: true } }
run: matriarch verify cluster.yaml
has: ['no +servers are ready for a reboot', 'net.ipv4.ip_nonlocal_bind', matriarch prepare]
exit: 1
---
right: "Control: prepared servers pass."
cluster.yaml: {}
world: { applied: cluster.yaml }
run: matriarch verify cluster.yaml
has: 'ok +servers are ready for a reboot'
---
right: init sends the user to prepare, although the servers have docker.
world:
  secrets: false
  docker: { late: true }
  servers: { a: { address: 10.0.0.1 }, b: { address: 10.0.0.2 }, c: { address: 10.0.0.3 } }
run: matriarch init root@10.0.0.1 root@10.0.0.2 root@10.0.0.3 --name shop -o new.yaml
has: [stay down after a reboot, 'Next: matriarch prepare']
exit: 0

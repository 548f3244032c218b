#!/bin/sh
# What comes before systemd on a server that is a container.
set -u
mount -o remount,rw /sys 2>/dev/null
for group in /sys/fs/cgroup /sys/fs/cgroup/*; do
    mountpoint -q "$group" && mount -o remount,bind,rw "$group"
done
ssh-keygen -A >/dev/null
printf 'PermitRootLogin prohibit-password\nPerSourcePenalties no\n' > /etc/ssh/sshd_config.d/lab.conf
# Networks of its own, so that servers differ; every image name leads to the lab's registry.
mkdir -p /etc/docker
[ -e /etc/docker/daemon.json ] || cat > /etc/docker/daemon.json <<JSON
{
  "bip": "10.${LAB_POOL}.0.1/24",
  "default-address-pools": [{"base": "10.${LAB_POOL}.128.0/17", "size": 24}],
  "insecure-registries": ["ghcr.io", "quay.io", "${LAB_REGISTRY}"],
  "registry-mirrors": ["http://${LAB_REGISTRY}"]
}
JSON
# The machine may have the older control groups.
exec env container=docker /sbin/init SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1 systemd.unified_cgroup_hierarchy=0

#!/bin/sh
# Runs inside a server: nothing is left of any project. KEEP_IMAGES spares images.
set -eu
if ufw status | grep -q '^Status: active'; then ufw --force reset >/dev/null; fi
nft list tables | grep ' matriarch_' | sed 's/^/delete /' | nft -f -

for container in $(docker ps -aq); do echo "$container"; done | xargs -r docker rm -fv >/dev/null
docker volume ls -q | xargs -r docker volume rm -f >/dev/null
docker network prune -f >/dev/null
[ -n "${KEEP_IMAGES:-}" ] || docker image prune -af >/dev/null

find /opt /tmp /var/tmp -mindepth 1 -delete
rm -rf /etc/matriarch /var/lib/matriarch /var/log/matriarch /run/matriarch /run/lock/matriarch*
find /root /home/deploy -mindepth 1 ! -path '*/.ssh' ! -path '*/.ssh/authorized_keys' \
    ! -name '.bashrc' ! -name '.profile' ! -name '.bash_logout' -delete

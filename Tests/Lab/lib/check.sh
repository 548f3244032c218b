# shellcheck shell=bash
# Whether this machine can run the lab. The check changes nothing, and fails with the first reason.

has_capability() { (((16#$(awk '$1 == "CapEff:" { print $2 }' /proc/self/status) >> $1) & 1)); }

check() {
    local missing net_admin=12 sys_admin=21
    [ "$(id -u)" = 0 ] || die "the servers are privileged containers, which only root can start"
    has_capability $sys_admin || die "root lacks CAP_SYS_ADMIN, as in an unprivileged container"
    has_capability $net_admin || die "root lacks CAP_NET_ADMIN, as in an unprivileged container"
    unshare --mount --net true 2>/dev/null || die "this system does not allow new mount and network namespaces"
    command -v apt-get >/dev/null && return
    missing=$(missing_packages | paste -sd " ")
    [ -z "$missing" ] || die "there is no apt-get to install these missing packages: $missing"
}

# shellcheck shell=sh disable=SC2154
# What a server needs, as pairs: has_NAME only reads, make_NAME gives it. See ServerSetup.swift.
umask 022
mine='# Written by Matriarch.'

has_debian() { command -v apt-get; }
has_root() { [ "$(id -u)" = 0 ]; }
has_systemd() { [ -d /run/systemd/system ]; }

isInstalled() {
    for package; do
        [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null)" = installed ] || return 1
    done
}
packages() {
    DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -qq -o DPkg::Lock::Timeout=600 \
        -o Dpkg::Options::=--force-confold "$@" > /dev/null
}
# apt does not wait for the lock of its lists, which cloud-init or apt-daily holds on a new server.
update_lists() {
    deadline=$(($(date +%s) + 600))
    until complaint=$(LC_ALL=C packages update 2>&1); do
        case $complaint in
            *"Could not get lock"*) [ "$(date +%s)" -ge "$deadline" ] || { sleep 2; continue; } ;;
        esac
        printf '%s\n' "$complaint" >&2
        return 1
    done
}
# An update of what is there could restart containers.
get() {
    isInstalled "$@" && return
    update_lists
    packages install -y --no-install-recommends --no-upgrade --no-remove "$@"
}
# put FILE TEXT: whoever has removed our first line has made it their own.
put() {
    mkdir -p "${1%/*}"
    holds "$1" "$2" || printf '%s\n%s\n' "$mine" "$2" > "$1"
}
holds() {
    [ -e "$1" ] && { [ "$(head -n 1 "$1")" != "$mine" ] || [ "$(tail -n +2 "$1")" = "$2" ]; }
}

tools='ca-certificates curl nftables iproute2 sudo'
# shellcheck disable=SC2086
has_tools() { isInstalled $tools; }
# shellcheck disable=SC2086
make_tools() { get $tools; }

# The snap reads another daemon.json, and cannot see the project directory.
has_unconfined() { case $(command -v docker) in /snap/*) return 1 ;; esac; }
has_docker() {
    version=$(docker compose version --short) && dpkg --compare-versions "${version#v}" ge 2.8
}
offers() {
    version=$(apt-cache policy "$1" | sed -n 's/^ *Candidate: \([0-9]\)/\1/p')
    dpkg --compare-versions "${version:-0}" ge "$2"
}
# The system's own packages where they are new enough, else Docker's.
make_docker() {
    update_lists
    compose=
    for name in docker-compose docker-compose-v2; do ! offers $name 2.8 || compose=$name; done
    if [ -n "$compose" ] && ! isInstalled docker-ce-cli; then
        set -- docker.io $compose
        ! offers docker-cli 1 || set -- "$@" docker-cli
        [ ! -d /sys/kernel/security/apparmor ] || set -- "$@" apparmor
    else
        # shellcheck source=/dev/null
        . /etc/os-release
        source=https://download.docker.com/linux/$ID
        if ! offers docker-compose-plugin 2.8; then
            mkdir -p /etc/apt/keyrings
            curl -fsS -m 60 -o /etc/apt/keyrings/docker.asc "$source/gpg"
            # apt accepts only the key with this fingerprint from that file.
            key=/etc/apt/keyrings/docker.asc,9DC858229FC7DD38854AE2D88D81803C0EBFCD88
            put /etc/apt/sources.list.d/docker.list "deb [signed-by=$key] $source $VERSION_CODENAME stable"
        fi
        set -- docker-compose-plugin
        command -v dockerd > /dev/null || set -- "$@" docker-ce docker-ce-cli containerd.io
    fi
    get "$@"
}

settings=/etc/docker/daemon.json
# On a swarm member dockerd refuses live-restore, but only at its next start. Its state file tells while it is down.
has_standalone() {
    case $(timeout 10 docker info -f '{{.Swarm.LocalNodeState}}' 2> /dev/null) in
        inactive) return 0 ;;
        active | pending | locked | error) return 1 ;;
    esac
    root=$(sed -n 's/.*"data-root" *: *"\([^"]*\)".*/\1/p' $settings 2> /dev/null) || :
    [ ! -e "${root:-/var/lib/docker}/swarm/docker-state.json" ]
}
# Who has said no means it. Where its unit says yes, dockerd would refuse a second one.
has_live_restore() {
    grep -q '"live-restore"' $settings ||
        grep -rqs -e --live-restore /etc/systemd/system/docker.service* /etc/default/docker ||
        [ "$(timeout 10 docker info -f '{{.LiveRestoreEnabled}}')" = true ] || ! has_standalone
}
make_live_restore() {
    has_standalone || return 0
    mkdir -p /etc/docker
    if [ -e $settings ] && grep -q '"' $settings; then
        sed '0,/{/s//{\n  "live-restore": true,/' $settings
    else
        printf '{\n  "live-restore": true\n}\n'
    fi > $settings.next
    # Before 23 it can't tell.
    ! dockerd --help | grep -q -e --validate || dockerd --validate --config-file $settings.next > /dev/null
    cat $settings.next > $settings
    rm $settings.next
    # It reads this one without a restart.
    pid=$(pidof dockerd) || return 0
    # shellcheck disable=SC2086
    kill -HUP $pid
}

has_boot() { ! has_systemd || { systemctl is-enabled docker && systemctl is-active docker; }; }
make_boot() { systemctl enable -q --now docker; }

# Units stop in the reverse of their order, so this one stops before docker, the network, a VPN and everything else that
# multi-user.target has started. It does not depend on docker, whose restart therefore does not stop it.
handover_file=/usr/local/sbin/matriarch-handover
handover_unit="[Unit]
Description=Hand over PostgreSQL's leader role before a shutdown
After=multi-user.target docker.service network-online.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/sh $handover_file
TimeoutStopSec=6min

[Install]
WantedBy=multi-user.target"
has_handover() {
    ! has_systemd || {
        holds $handover_file "$handover" && holds /etc/systemd/system/matriarch-handover.service "$handover_unit" &&
            systemctl is-enabled matriarch-handover && systemctl is-active matriarch-handover
    }
}
make_handover() {
    put $handover_file "$handover"
    put /etc/systemd/system/matriarch-handover.service "$handover_unit"
    systemctl daemon-reload
    systemctl enable -q --now matriarch-handover
}

# LateAddresses.swift has the reason, and the function binds_early. A kernel without IPv6 ignores the second line.
binding='net.ipv4.ip_nonlocal_bind = 1
-net.ipv6.ip_nonlocal_bind = 1'
binding_file=/etc/sysctl.d/60-matriarch-network.conf
has_late_address() {
    if [ -e $binding_file ] && [ "$(head -n 1 $binding_file)" != "$mine" ]; then return 0; fi
    binds_early ipv4 && { [ ! -e /proc/sys/net/ipv6/ip_nonlocal_bind ] || binds_early ipv6; }
}
make_late_address() {
    for setting in /proc/sys/net/ipv[46]/ip_nonlocal_bind; do echo 1 > "$setting"; done
    put $binding_file "$binding"
}

kernel='vm.swappiness = 1
vm.dirty_background_bytes = 67108864
vm.dirty_bytes = 536870912'
journal='[Journal]
SystemMaxUse=500M'
has_limits() {
    holds /etc/sysctl.d/60-matriarch.conf "$kernel" &&
        holds /etc/systemd/journald.conf.d/matriarch.conf "$journal"
}
make_limits() {
    # A container's kernel is its host's.
    if [ ! -e /.dockerenv ] && ! systemd-detect-virt -qc 2> /dev/null; then
        get procps
        printf '%s\n' "$kernel" | sysctl -q -p -
    fi
    put /etc/sysctl.d/60-matriarch.conf "$kernel"
    put /etc/systemd/journald.conf.d/matriarch.conf "$journal"
}

has_clock() {
    has_systemd || return 0
    for name in systemd-timesyncd chrony ntpsec ntp openntpd; do
        ! systemctl is-enabled $name || return 0
    done
    return 1
}
make_clock() {
    get systemd-timesyncd
    systemctl enable -q --now systemd-timesyncd
}

updates='APT::Periodic::Update-Package-Lists "1";
APT::Periodic::Unattended-Upgrade "1";
Unattended-Upgrade::Automatic-Reboot "false";
Unattended-Upgrade::Package-Blacklist { "docker"; "containerd"; "runc"; };'
# shellcheck disable=SC2016
restarts='$nrconf{override_rc}{qr(^(docker|containerd))} = 0;'
has_updates() {
    ! has_systemd || {
        isInstalled unattended-upgrades && holds /etc/apt/apt.conf.d/60matriarch "$updates" &&
            holds /etc/needrestart/conf.d/matriarch.conf "$restarts"
    }
}
make_updates() {
    put /etc/apt/apt.conf.d/60matriarch "$updates"
    put /etc/needrestart/conf.d/matriarch.conf "$restarts"
    get unattended-upgrades
}

# lets USER OPTIONS KEYS
lets() {
    home=$(getent passwd "$1" | cut -d : -f 6)
    printf '%s\n' "$3" | while read -r key; do
        grep -Fqsx "$2$key" "$home/.ssh/authorized_keys" || exit 1
    done
}
# admit USER OPTIONS KEYS COMMAND: keys are added. None is taken away, and the user can't change them.
admit() {
    getent passwd "$1" > /dev/null || useradd --create-home --shell /bin/sh --password '*' "$1"
    echo "$1 ALL=(root) NOPASSWD: $4" > "/etc/sudoers.d/$1"
    chmod 440 "/etc/sudoers.d/$1"
    printf '%s\n' "$3" | while read -r key; do
        lets "$1" "$2" "$key" && continue
        mkdir -p "$home/.ssh"
        printf '\n%s\n' "$2$key" >> "$home/.ssh/authorized_keys"
    done
}
has_user() { [ -e /etc/sudoers.d/matriarch ] && lets matriarch '' "$keys"; }
make_user() {
    # docs/automate/controller.md creates a system account with this name, which must not become root.
    if [ ! -e /etc/sudoers.d/matriarch ] && [ "$(id -u matriarch 2> /dev/null || echo 1000)" -lt 1000 ]; then
        echo 'the system account matriarch exists already, and is not given sudo. Rename it' >&2
        return 1
    fi
    admit matriarch '' "$keys" ALL
}

# Who may talk to docker is root. So such a key starts this, whatever it asks for.
viewer=/usr/local/sbin/matriarch-look
forced="restrict,command=\"sudo -n $viewer\" "
view='#!/bin/sh
uptime
df -h -x tmpfs -x devtmpfs -x overlay
docker ps -a --filter label=com.docker.compose.project --format "table {{.Names}}\t{{.Image}}\t{{.Status}}"'
has_viewer() {
    [ -e /etc/sudoers.d/matriarch-look ] && [ "$(cat $viewer)" = "$view" ] &&
        lets matriarch-look "$forced" "$looking"
}
make_viewer() {
    get procps
    printf '%s\n' "$view" > $viewer
    chmod 755 $viewer
    admit matriarch-look "$forced" "$looking" "$viewer \"\""
}

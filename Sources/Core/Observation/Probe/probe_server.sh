# shellcheck shell=sh disable=SC2015,SC2154
# The part of the probe that describes the server itself.
#
# Parameters: `project`; `disks`, the directories whose free space is reported.

# Sets `root`, `logs` and `userns` from Docker's configuration.
read_docker_settings() {
    root=/var/lib/docker logs='' userns=''
    for settings in /etc/docker/daemon.json /var/snap/docker/current/config/daemon.json \
        "$HOME/.config/docker/daemon.json"; do
        if ! [ -r "$settings" ]; then
            # A file that cannot be read may configure the logs, which Matriarch must then leave alone.
            [ ! -e "$settings" ] || logs=told
            continue
        fi
        while IFS= read -r line || [ -n "$line" ]; do
            case $line in *'"log-driver"'* | *'"log-opts"'*) logs=told ;; esac
            case $line in *'"userns-remap"'*)
                value=${line#*'"userns-remap"'}
                case ${value%%,*} in *\"?*\"*) userns=1 ;; esac ;;
            esac
            case $line in *'"data-root"'*:*'"'*'"'*)
                line=${line#*'"data-root"'} line=${line#*:} line=${line#*\"} root=${line%%\"*} ;;
            esac
        done <"$settings"
    done
}

probe_disks() {
    if [ -d "$root" ]; then section free "$(df -Pk -- "$root" 2>/dev/null)"; fi
    # Since Docker 29, images are stored there regardless of data-root.
    [ ! -d /var/lib/containerd ] || [ ! -d "$root" ] ||
        [ "$(stat -Lc %d /var/lib/containerd)" = "$(stat -Lc %d "$root")" ] ||
        disks="$disks /var/lib/containerd"
    space=
    for disk in $disks; do
        [ -d "$disk" ] || continue
        space="$space$disk"
        [ -r "$disk" ] && [ -x "$disk" ] || space="$space ?"
        for folder in "$disk/$project"_*; do
            name=${folder##*/}
            case $name in *[!A-Za-z0-9._-]*) continue ;; esac
            [ -d "$folder" ] || continue
            case $(ls -A -- "$folder" 2>&1) in '' | lost+found) ;; *) space="$space $name" ;; esac
        done
        space="$space
$(df -Pk -- "$disk" 2>/dev/null | tail -n 1)
"
    done
    section disks "$space"
}

probe_machine() {
    if [ -r /proc/meminfo ]; then read -r _ memory _ </proc/meminfo; section memory "$memory"; fi
    section capacity "$(grep -sHE '^(Huge|[0-9])' /proc/meminfo /sys/devices/system/cpu/online \
        /proc/sys/net/ipv4/ip_nonlocal_bind; ip -o addr 2>/dev/null)"

    # The boot ID and the PID namespace identify the server. Copies of a virtual machine share their machine-id.
    if read -r boot 2>/dev/null </proc/sys/kernel/random/boot_id &&
        processes=$(readlink /proc/self/ns/pid 2>/dev/null); then
        section machine "$boot $processes"
    fi
}

# Finds work on a member's data that must not be interrupted, and the options of dockerd.
probe_processes() {
    work=
    # shellcheck disable=SC2013
    for place in $(grep -lE 'pg_rewind|pg_basebackup|--single|backup-(fetch|push)|pg_dump|sending backup|CHECKPOINT|shutdown checkpoint|: startup|--log-(driver|opt)|--userns-remap' \
        /proc/[0-9]*/cmdline 2>/dev/null); do
        place=${place%/cmdline}
        read -r name 2>/dev/null <"$place/comm" || continue
        # Other programs may have these words among their arguments.
        case $name in dockerd | postgres | pg_* | wal-g) ;; *) continue ;; esac
        read -r group 2>/dev/null <"$place/cgroup" || continue
        case $name:$(tr '\000' ' ' 2>/dev/null <"$place/cmdline") in
            dockerd:*--userns-remap*--log-* | dockerd:*--log-*--userns-remap*) logs=told userns=1; continue ;;
            dockerd:*--userns-remap*) userns=1; continue ;;
            dockerd:*) logs=told; continue ;;
            pg_rewind:*--help*) continue ;;
            pg_rewind:*) kind=rewind ;;
            postgres:*--single*) kind=recovery ;;
            postgres:*': startup waiting'*) continue ;;
            postgres:*': startup'*) kind=replay ;;
            postgres:*CHECKPOINT* | postgres:*'shutdown checkpoint'*) kind=checkpoint ;;
            pg_basebackup:* | wal-g:*backup-fetch*) kind=clone ;;
            pg_dump:* | wal-g:*backup-push* | postgres:*'sending backup'*) kind=backup ;;
            *) continue ;;
        esac
        work="$work$kind $group
"
    done
    section work "$work"
}

probe_server() {
    read_docker_settings
    probe_disks
    probe_machine
    probe_processes
    section logs "$logs"
    [ -z "$userns" ] || section userns remapped
    if [ -r /etc/ufw/ufw.conf ] && grep -q '^ENABLED=yes' /etc/ufw/ufw.conf &&
        ! grep -qs -e '-i br-+ .*-j ACCEPT' /etc/ufw/user.rules; then
        section ufw enabled
    fi
}

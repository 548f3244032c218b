# shellcheck shell=bash
# What can go wrong with servers, and its undoing. None of it waits for the effect to be noticed.

# shellcheck disable=SC2016 # The members expand these variables.
fault() {
    local what=${1:-} server=${2:-}
    case $what in
        registry) fault_registry "$server"; return ;;
        store) store "$server"; return ;;
    esac
    [ -n "$server" ] || usage "lab fault WHAT SERVER"
    address_of "$server" >/dev/null
    exists "$server" || die "$server is not up"
    case $what in
        kill) cut_power "$server" ;;
        start) disk_mount "$server" && "$DOCKER" start "$(container_of "$server")" >/dev/null && delay_attach "$server" ;;
        unplug) "$DOCKER" network disconnect "$(network_of "$server")" "$(container_of "$server")" ;;
        plug) plug "$server" ;;
        partition) partition "$server" ;;
        heal) heal "$server" ;;
        cut) cut_off "$server" ;;
        uncut) uncut "$server" ;;
        hang-patroni) control_patroni "$server" pause ;;
        unhang-patroni) control_patroni "$server" cont ;;
        crash-patroni) control_patroni "$server" once kill ;;
        start-patroni) control_patroni "$server" up ;;
        freeze-member) for_members "$server" pause ;;
        thaw-member) for_members "$server" unpause ;;
        freeze-postmaster) in_members "$server" 'kill -STOP "$(head -n 1 "$PGDATA/postmaster.pid")"' ;;
        freeze-walreceiver) in_members "$server" 'pkill -STOP -f "^postgres: .*walreceiver"' ;;
        thaw-postgres) in_members "$server" 'pkill -CONT -x postgres' ;;
        hang-recovery) in_members "$server" "$(cat "$LAB/lib/recovery.sh"); hang" ;;
        unhang-recovery) in_members "$server" "$(cat "$LAB/lib/recovery.sh"); unhang" ;;
        shut-down) shut_down "$server" ;;
        close-postgres) close_postgres "$server" ;;
        open-postgres) open_postgres "$server" ;;
        full-disk) full_disk "$server" ;;
        free-disk) free_disk "$server" ;;
        hang-ssh) hang_ssh "$server" ;;
        unhang-ssh) unhang_ssh "$server" ;;
        freeze-ssh) freeze_ssh "$server" ;;
        thaw-ssh) unhang_ssh "$server" ;;
        rekey) rekey "$server" ;;
        trust) trust "$server" ;;
        *) usage "no such fault: $what" ;;
    esac
    say "$server: $what"
}

fault_registry() {
    case $1 in
        stop) "$DOCKER" stop -t 1 "$REGISTRY" >/dev/null ;;
        start) registry_start ;;
        *) usage "lab fault registry stop|start" ;;
    esac
    say "registry: $1"
}

# The kernel outlives the server and closes its sockets. The network interface goes down first, so that no FIN or RST
# tells peers and clients about the failure. The next boot creates a new interface.
cut_power() {
    in_server "$1" env "ADDRESS=$(address_of "$1")" sh -es <<'SH'
ip -o address show to "$ADDRESS" | while read -r _ interface _; do ip link set "$interface" down; done
SH
    "$DOCKER" kill "$(container_of "$1")" >/dev/null
}

# These servers have no systemd, so this runs the script of matriarch-handover.service in the unit's place.
shut_down() {
    in_server "$1" sh -c "$(cat "$LAB/../../Sources/Core/Parts/Servers/handover.sh")" sh now </dev/null >&2 ||
        die "the handover failed on $1"
    cut_power "$1"
}

members_on() {
    in_server "$1" sh -es <<'SH' | grep . || die "no member is running on $1"
docker ps -q | xargs -r docker inspect -f '{{.Id}} {{json .Config.Env}}' | grep '"PATRONIVERSION=' | cut -d ' ' -f 1
SH
}

# for_members SERVER VERB — runs `docker VERB` on each member of the server.
for_members() {
    local members member
    members=$(members_on "$1") || exit
    for member in $members; do
        in_server "$1" docker "$2" "$member" </dev/null >/dev/null || die "could not $2 a member on $1"
    done
}

# in_members SERVER SCRIPT — runs a script as root in each member of the server.
in_members() {
    local members member
    members=$(members_on "$1") || exit
    for member in $members; do
        in_server "$1" docker exec -u root "$member" sh -ec "$2" </dev/null || die "the fault failed in a member on $1"
    done
}

# control_patroni SERVER COMMAND… — gives runit's commands to the Patroni of each member on the server. runit signals
# only Patroni, so PostgreSQL keeps running. After `once`, Patroni is not restarted, as after its fifth failure in Spilo.
control_patroni() { in_members "$1" "for command in ${*:2}; do sv \$command /etc/service/patroni; done"; }

# Both ways, and for what the server's containers publish as well: before any other rule on the way
# in, after every other on the way out. The machine and the object storage are no peers, so SSH,
# clients and WAL archiving keep working.
partition() {
    local peer peers=''
    for peer in $ALL_SERVERS; do
        [ "$peer" = "$1" ] || peers="$peers $(address_of "$peer")"
    done
    heal "$1"
    in_server "$1" env "PEERS=$peers" sh -es <<'SH'
iptables -w -t raw -N LAB-CUT
iptables -w -t mangle -N LAB-CUT
for peer in $PEERS; do
    iptables -w -t raw -A LAB-CUT -s "$peer" -j DROP
    iptables -w -t mangle -A LAB-CUT -d "$peer" -j DROP
done
iptables -w -t raw -I PREROUTING -j LAB-CUT
iptables -w -t mangle -A POSTROUTING -j LAB-CUT
SH
}

heal() {
    in_server "$1" sh -s <<'SH'
iptables -w -t raw -D PREROUTING -j LAB-CUT 2>/dev/null
iptables -w -t mangle -D POSTROUTING -j LAB-CUT 2>/dev/null
for table in raw mangle; do
    iptables -w -t $table -F LAB-CUT 2>/dev/null && iptables -w -t $table -X LAB-CUT
done
true
SH
}

# The machine is the peer here: the servers go on seeing each other.
cut_off() {
    uncut "$1"
    in_server "$1" env "PEER=$MACHINE" sh -es <<'SH'
iptables -w -t raw -N LAB-CUT-OFF
iptables -w -t raw -A LAB-CUT-OFF -s "$PEER" -j DROP
iptables -w -t raw -I PREROUTING -j LAB-CUT-OFF
SH
}

uncut() {
    in_server "$1" sh -s <<'SH'
iptables -w -t raw -D PREROUTING -j LAB-CUT-OFF 2>/dev/null
iptables -w -t raw -F LAB-CUT-OFF 2>/dev/null && iptables -w -t raw -X LAB-CUT-OFF
true
SH
}

# As a firewall rule that somebody forgot: its containers reach Postgres on no other server, and what
# was connected is reset.
close_postgres() {
    open_postgres "$1"
    in_server "$1" env "SERVERS=$SUBNET" sh -es <<'SH'
iptables -w -N LAB-CLOSED
iptables -w -A LAB-CLOSED -d "$SERVERS" -p tcp --dport 5432:5499 -j REJECT --reject-with tcp-reset
iptables -w -I FORWARD -j LAB-CLOSED
SH
}

open_postgres() {
    in_server "$1" sh -s <<'SH'
iptables -w -D FORWARD -j LAB-CLOSED 2>/dev/null
iptables -w -F LAB-CLOSED 2>/dev/null && iptables -w -X LAB-CLOSED
true
SH
}

# The kernel goes on accepting for a process that is stopped; nobody answers.
hang_ssh() { in_server "$1" pkill -STOP --pidfile /run/sshd.pid; }

# Open sessions too: what was asked over them is never answered.
freeze_ssh() { in_server "$1" pkill -STOP sshd; }

unhang_ssh() { in_server "$1" pkill -CONT sshd; }

rekey() {
    in_server "$1" sh -es <<'SH'
rm /etc/ssh/ssh_host_*
ssh-keygen -A >/dev/null
kill -HUP "$(cat /run/sshd.pid)"
SH
}

free_disk() { in_server "$1" sh -s <<<'rm -f /var/lib/docker/.lab-filler*'; }

full_disk() {
    mountpoint -q "$DISKS/$1" || die "this machine has no loop devices: $1 has no disk of its own to fill"
    in_server "$1" sh -s <<'SH'
cd /var/lib/docker
rest=$(df --output=avail -B1M . | tail -n 1)
[ "$rest" -lt 2 ] || fallocate -l $((rest - 1))M .lab-filler
# What is left goes byte by byte, until nothing more fits.
dd if=/dev/zero of=.lab-filler-rest bs=64k 2>/dev/null
dd if=/dev/zero of=.lab-filler-last bs=512 2>/dev/null
true
SH
}

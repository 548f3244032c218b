# shellcheck shell=bash
# The shape `regions`: three bare servers that have only public addresses, with delay and loss between them.
# 203.0.113.0/24 is reserved for documentation. Its first 32 addresses are a docker network on this machine, which
# leaves the others to machines that use them, for example for a package cache.

readonly FAR_SERVERS="far-1 far-2 far-3"
readonly PUBLIC_NETWORK=$PREFIX-public
readonly PUBLIC=203.0.113
readonly PUBLIC_STORE=$PREFIX-public-store
# The bridge and the TAP device of that network.
readonly PUBLIC_BRIDGE=lab-public DELAY_DEVICE=lab-delay

is_far() { [[ " $FAR_SERVERS " = *" $1 "* ]]; }

# The network has the lab's registry, and its own object storage, which `lab reset` does not empty.
public_network_up() {
    "$DOCKER" network inspect "$PUBLIC_NETWORK" >/dev/null 2>&1 ||
        "$DOCKER" network create --subnet $PUBLIC.0/27 --opt com.docker.network.bridge.name=$PUBLIC_BRIDGE \
            "$PUBLIC_NETWORK" >/dev/null
    "$DOCKER" container inspect -f '{{json .NetworkSettings.Networks}}' "$REGISTRY" | grep -q "\"$PUBLIC_NETWORK\"" ||
        "$DOCKER" network connect --ip $PUBLIC.5 "$PUBLIC_NETWORK" "$REGISTRY"
    store_up "$PUBLIC_STORE" "$PUBLIC_NETWORK" $PUBLIC.6
}

public_network_down() {
    delay_off
    "$DOCKER" rm -fv "$PUBLIC_STORE" >/dev/null 2>&1 || true
    "$DOCKER" network disconnect "$PUBLIC_NETWORK" "$REGISTRY" >/dev/null 2>&1 || true
    "$DOCKER" network rm "$PUBLIC_NETWORK" >/dev/null 2>&1 || true
}

# delay 1-2,1-3,2-3 [--operator MS] [--loss PERCENT] [--mtu BYTES] | delay off. All times are round trips.
delay() {
    local times=${1:-} operator=0 options=() paths=() pair one other index=0 server trips
    [ "$times" != off ] || { delay_off; return; }
    [ "$times" != sites ] || { delay_sites "${2:-}"; return; }
    [ "$times" != operator ] || { delay_operator "${2:-}"; return; }
    [[ $times =~ ^[0-9]+,[0-9]+,[0-9]+$ ]] || usage "lab delay 30,100,150 [--operator MS] [--loss PERCENT] [--mtu BYTES]"
    shift
    while [ $# -gt 0 ]; do
        [[ ${2:-} =~ ^[0-9.]+$ ]] || usage "$1 takes a number"
        case $1 in
            --operator) operator=$2 ;;
            --loss | --mtu) options+=("$1" "$2") ;;
            *) usage "unknown option: $1" ;;
        esac
        shift 2
    done
    IFS=, read -r -a trips <<<"$times"
    for pair in 11,12 11,13 12,13; do
        one=$PUBLIC.${pair%,*} other=$PUBLIC.${pair#*,}
        paths+=("$one,$other,$((10#${trips[index]} * 5))e-1" "$other,$one,$((10#${trips[index]} * 5))e-1")
        index=$((index + 1))
    done
    # This machine's own packets do not pass the device, so the answers take the whole round trip.
    for server in $FAR_SERVERS; do paths+=("$(address_of "$server"),$PUBLIC.1,$operator"); done
    [ -e /sys/class/net/$PUBLIC_BRIDGE ] || die "the servers are not up (lab up regions)"
    delay_start $PUBLIC_BRIDGE "${paths[@]}" "${options[@]}"
    for server in $FAR_SERVERS; do delay_attach "$server"; done
    say "round trips: $times ms between the servers, $operator ms from here"
}

# A server that boots has no delay until this command is repeated.
delay_sites() {
    local paths=() far server bridge
    [[ $1 =~ ^[0-9]+$ ]] || usage "lab delay sites MS"
    far=$(address_of hil-1)
    for server in node-1 node-2 node-3; do
        paths+=("$far,$(address_of $server),$((10#$1 * 5))e-1" "$(address_of $server),$far,$((10#$1 * 5))e-1")
    done
    bridge=$(basename "$(readlink "/sys/class/net/$(interface_of hil-1)/master")")
    delay_off
    delay_start "$bridge" "${paths[@]}"
    for server in node-1 node-2 node-3; do
        delay_redirect $server "$far"
    done
    delay_redirect hil-1 "$(address_of node-1)" "$(address_of node-2)" "$(address_of node-3)"
    say "round trip: $1 ms between hil-1 and the other servers"
}

delay_operator() {
    local paths=() server here
    [[ $1 =~ ^[0-9]+$ ]] || usage "lab delay operator MS"
    here=$(address_of node-1)
    here=${here%.*}.1
    for server in node-1 node-2 node-3; do paths+=("$(address_of $server),$here,$1"); done
    delay_off
    delay_start "$(basename "$(readlink "/sys/class/net/$(interface_of node-1)/master")")" "${paths[@]}"
    for server in node-1 node-2 node-3; do delay_redirect $server "$here"; done
    say "round trip: $1 ms between this machine and node-1 to node-3"
}

delay_start() { # BRIDGE ARGUMENT…
    delay_stop
    [ -e /sys/class/net/$DELAY_DEVICE ] || ip tuntap add $DELAY_DEVICE mode tap
    ip link set $DELAY_DEVICE master "$1" txqueuelen 10000 up
    bridge link set dev $DELAY_DEVICE learning off flood off
    setsid nice -n -10 "$PYTHON" "$LAB/lib/delay.py" $DELAY_DEVICE "${@:2}" </dev/null >"$HOME_DIR/delay.log" 2>&1 9>&- &
    echo $! >"$HOME_DIR/delay.pid"
    wait_until 10 "the program that delays packets" grep -qx 1 /sys/class/net/$DELAY_DEVICE/carrier
}

# The machine's end of a server's network interface. Each boot creates a new one.
interface_of() {
    local index
    index=$(in_server "$1" cat /sys/class/net/eth0/iflink </dev/null) &&
        ip -o link | sed -n "s/^$index: \([^:@]*\).*/\1/p"
}

delay_attach() {
    if is_far "$1"; then delay_redirect "$1" $PUBLIC.{1,11,12,13}; fi
}

delay_redirect() { # SERVER DESTINATION…
    local interface peer
    if ! runs "$1" || [ ! -e /sys/class/net/$DELAY_DEVICE ]; then return; fi
    interface=$(interface_of "$1")
    ! tc qdisc show dev "$interface" | grep -q ingress || return 0
    tc qdisc add dev "$interface" ingress
    for peer in "${@:2}"; do
        tc filter add dev "$interface" ingress protocol ip u32 match ip dst "$peer/32" \
            action mirred egress redirect dev $DELAY_DEVICE
    done
}

delay_stop() {
    local pid
    pid=$(cat "$HOME_DIR/delay.pid" 2>/dev/null) || return 0
    rm "$HOME_DIR/delay.pid"
    grep -qs delay.py "/proc/$pid/cmdline" || return 0
    kill "$pid"
    wait_until 10 "the end of the program that delays packets" grep -qx 0 /sys/class/net/$DELAY_DEVICE/carrier
}

delay_off() {
    local server
    [ -e /sys/class/net/$DELAY_DEVICE ] || return 0
    for server in $FAR_SERVERS hil-1 node-1 node-2 node-3; do
        if runs "$server"; then tc qdisc del dev "$(interface_of "$server")" ingress 2>/dev/null || true; fi
    done
    delay_stop
    ip link del $DELAY_DEVICE
}

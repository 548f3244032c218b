# shellcheck shell=sh disable=SC2016
# Hands the leader role over, and closes the cluster's connections, while a server that shuts down still has its network.
# matriarch-handover.service runs this script when it stops. With the argument `now`, it does not check for a shutdown.
#
# It stops no container, because docker would not start a stopped container at boot. Nothing that it changes outlasts a
# restart of the containers.

if [ "${1:-}" != now ] && [ "$(systemctl is-system-running)" != stopping ]; then exit 0; fi

running() { timeout 20 docker ps -q --filter status=running "$@"; }
inspect() { timeout 20 docker inspect -f "$2" "$1"; }
inside() { timeout "$2" docker exec -u "$3" "$1" sh -c "$4"; } # CONTAINER SECONDS USER COMMAND
query() { inside "$1" "$2" postgres "PGOPTIONS=--search_path=pg_catalog psql -XAtqw -U postgres -d postgres -c '$3'"; }

# Resets a container's TCP connections, and refuses new ones. Otherwise, its clients would wait for their timeouts once
# the network is gone, and their open transactions would keep their locks on the leader.
disconnect() {
    network=/proc/$(inspect "$1" '{{.State.Pid}}')/ns/net
    # A container on the host's network has no namespace of its own.
    case $(readlink "$network") in "" | "$(readlink /proc/self/ns/net)") return ;; esac
    nsenter --net="$network" nft 'add table inet matriarch_handover
        add chain inet matriarch_handover input { type filter hook input priority 0; }
        add rule inet matriarch_handover input meta l4proto tcp reject with tcp reset'
    nsenter --net="$network" ss -K -t state established > /dev/null
}

# Patroni shuts PostgreSQL down, waits for the replicas to have all WAL, and then releases the leader lock.
stop_patroni() { inside "$1" 130 root 'sv -w 120 stop patroni'; }

hand_over() {
    # Without a checkpoint beforehand, clients would wait for the one of the shutdown.
    query "$1" 60 CHECKPOINT
    replicas=$(query "$1" 5 'SELECT count(*) FROM pg_stat_replication')
    stop_patroni "$1" || return
    [ "$replicas" != 0 ] || return 0
    # The election would be slower if this server, with its etcd member, fell silent in the middle of it.
    inside "$1" 20 postgres 'until patronictl -c "$PGHOME/postgres.yml" list -f tsv | grep -q "Leader.running"; do sleep 1; done'
}

# Members that were adopted lack Matriarch's label.
primaries='' standbys=''
for container in $(running --filter label=com.docker.compose.project); do
    inspect "$container" '{{range .Config.Env}}{{println .}}{{end}}' | grep -q '^PGROOT=' || continue
    case $(inside "$container" 10 root 'sv status patroni > /dev/null && if [ -e "$PGDATA/standby.signal" ]; then echo standby; else echo primary; fi') in
        primary) primaries="$primaries $container" ;;
        standby) standbys="$standbys $container" ;;
    esac
done

# Clients move to the other servers first, so that the leader change is their only pause.
for service in pooler haproxy; do
    for container in $(running --filter label=matriarch.cluster --filter "label=com.docker.compose.service=$service"); do
        disconnect "$container"
    done
done
# A standby on this server must not be promoted, and the leader must stop waiting for it.
for container in $standbys; do stop_patroni "$container" & done
wait
for container in $primaries; do hand_over "$container" & done
wait
# etcd comes last. Its clients then change to another member at once.
for container in $(running --filter label=matriarch.cluster); do disconnect "$container"; done
exit 0

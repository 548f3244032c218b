# shellcheck shell=sh
# Waits some minutes for PostgreSQL to begin its shutdown, and then ends the logical replication consumers that delay
# it. See LogicalConsumers.swift. A server that is shutting down answers no query, so they are listed beforehand.
state() { sed -n '1p; 8{s/ //g;p;}' "$PGDATA/postmaster.pid" | tr '\n' ' '; }
read -r server < "$PGDATA/postmaster.pid" || exit 0
consumers=
for _ in $(seq 600); do
    [ "$(state)" = "$server ready " ] || break
    found=$(PGOPTIONS='--search_path=pg_catalog' timeout 5 psql -X -q -w -A -t -U postgres -d postgres \
        -c 'SELECT active_pid FROM pg_replication_slots WHERE plugin IS NOT NULL AND active') && consumers=$found
    sleep 1
done
[ "$(state)" = "$server stopping " ] || exit 0
# A process that cannot send its last message to the consumer needs a second signal.
for seconds in 3 1 1; do
    sleep $seconds
    [ "$(state)" = "$server stopping " ] || exit 0
    echo "$consumers" | xargs -r kill
done

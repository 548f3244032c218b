# shellcheck shell=sh
# Waits some minutes for PostgreSQL to begin its shutdown, and then ends the processes that delay it: those of logical
# replication consumers (see LogicalConsumers.swift) and those of silent clients. A server that is shutting down
# answers no query, so the consumers are listed beforehand. It also ends a shutdown that hangs after a crash.
state() { sed -n '1p; 8{s/ //g;p;}' "$PGDATA/postmaster.pid" | tr '\n' ' '; }
# The server's processes whose title matches (-l) or does not match (-L) a pattern.
children() {
    grep -lsE "^PPid:\s+$server\$" /proc/[0-9]*/status | sed 's/status$/cmdline/' | xargs -r grep -as "$@" | cut -d / -f 3
}
# On a slow server, no query may finish before the shutdown. Since PostgreSQL 14, a logical walsender keeps its command
# in its title, which a physical one replaces with "streaming" as soon as it sends anything.
by_title() { children -l '^postgres: .*walsender .* START_REPLICATION'; }
# Before PostgreSQL 18, a client that connects during the shutdown and sends nothing delays it for as long as
# authentication_timeout. Its process has no title yet.
untitled() { children -L '^postgres: '; }
start_time() { cut -d ' ' -f 22 "/proc/$1/stat"; }
# Patroni runs a checkpoint and then requests a fast shutdown. If the checkpoint crashes the server, as on a full disk,
# the request arrives during crash recovery, and the server waits forever for the idle checkpointer that it has just
# started. Nothing is being sent or archived in that state, so an immediate shutdown loses no more than the crash did.
hangs_after_crash() {
    checkpointer=$(children -lz '^postgres: .*checkpointer *$')
    [ -n "$checkpointer" ] && [ "$(start_time "$checkpointer")" -gt "$(start_time $$)" ] &&
        [ -z "$(children -lE '^postgres: .*(walsender|archiver)')" ]
}
read -r server < "$PGDATA/postmaster.pid" || exit 0
consumers=
for _ in $(seq 600); do
    [ "$(state)" = "$server ready " ] || break
    found=$(PGOPTIONS='--search_path=pg_catalog' timeout 5 psql -X -q -w -A -t -U postgres -d postgres \
        -c 'SELECT active_pid FROM pg_replication_slots WHERE plugin IS NOT NULL AND active') && consumers=$found
    sleep 1
done
silent='' hung=0
for second in $(seq 600); do
    [ "$(state)" = "$server stopping " ] || exit 0
    before=$silent silent=$(untitled)
    printf '%s\n' "$before" "$silent" | sort | uniq -d | xargs -r kill
    # A process that cannot send its last message to the consumer needs a second signal.
    case $second in 4 | 5 | 6) { echo "$consumers" && by_title; } | sort -u | xargs -r kill ;; esac
    if hangs_after_crash; then hung=$((hung + 1)); else hung=0; fi
    [ "$hung" -lt 2 ] || kill -QUIT "$server"
    sleep 1
done

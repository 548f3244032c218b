# shellcheck shell=sh disable=SC2154
# Prepares PostgreSQL for a shutdown by Patroni. It runs in the member's container. Checkpoint.swift sets:
#   limit        for the checkpoint, in seconds
#   least_free   in KiB; with less free disk space, no checkpoint is run
#   interval, polls   how often the shutdown is checked for a hang, in seconds, and how many times

# PostgreSQL crashes if it cannot write a checkpoint.
has_disk_space() {
    df -Pk "$PGDATA" "$PGDATA/pg_wal/" |
        awk -v least="$least_free" 'NR > 1 && $4 < least { exit 1 }'
}

# Prints the IDs of the postmaster's children whose title matches.
children() { # PATTERN
    grep -ls "^PPid:[[:space:]]*$postmaster\$" /proc/[0-9]*/status | while IFS=/ read -r _ _ child _; do
        if grep -aqsE "^postgres: (.*: )?($1)" "/proc/$child/cmdline"; then echo "$child"; fi
    done
}

# Patroni runs a checkpoint of its own and then requests a fast shutdown. If that checkpoint crashes the server, the
# request arrives during crash recovery, and the postmaster waits forever for the checkpointer that it has just
# started. Nothing is being sent or archived in that state, so an immediate shutdown loses nothing.
is_hung() {
    grep -qs '^stopping' "$PGDATA/postmaster.pid" || return
    current=$(children checkpointer)
    [ -n "$current" ] && [ "$current" != "$checkpointer" ] && [ -z "$(children 'walsender|archiver')" ]
}

end_hung_shutdown() {
    sightings=0
    while [ "$polls" -gt 0 ] && kill -0 "$postmaster"; do
        if is_hung; then sightings=$((sightings + 1)); else sightings=0; fi
        if [ "$sightings" -ge 2 ]; then
            kill -QUIT "$postmaster"
            return
        fi
        polls=$((polls - 1))
        sleep "$interval"
    done
}

read -r postmaster < "$PGDATA/postmaster.pid"
checkpointer=$(children checkpointer)
if has_disk_space; then
    PGAPPNAME=matriarch PGOPTIONS=--search_path=pg_catalog timeout -s INT -k 5 "$limit" psql -X -q -w \
        -U postgres -d postgres -c CHECKPOINT
fi
# It outlives this command, and ends with the postmaster. Docker waits for as long as a copy of the output is open.
(
    exec < /dev/null > /dev/null 2>&1
    end_hung_shutdown
) &

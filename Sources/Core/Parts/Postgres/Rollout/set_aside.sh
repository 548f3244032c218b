# Renames the data of a member that is stopped, or deletes what a restore has left of it. After restored_data.sh.
#
#   [all [TIME DATA [BACKUP]]]   also data without a control file; what that restore has brought, or brings, stays
# A clone that was killed has left its origin's unmasked rows, which its logs can quote.
if [ -z "${USED_BY:-}" ] && [ -d "$data.clone" ]; then rm -rf "$notes-postgres.log" "$notes-sql.log" "$data.clone"; fi
[ -s "$data/global/pg_control" ] || [ "${1:-}" = all ] || exit 0
[ "$(ls -A "$data" 2>/dev/null)" ] || exit 0
is_left=
if [ "${1:-}" = all ] && is_unused; then
    if is_done "$2" "$3" "$4" || is_begun "$2" "$3" "$4"; then exit 0; fi
    is_left=1
fi
if [ "${USED_BY:-}" ]; then
    users=$(echo $USED_BY)
    echo "its data is used by another container: wait until that ends, or stop it (docker stop $users), then try again" >&2
    exit 75
fi
if [ "$is_left" ]; then
    # Partly deleted data must not look usable, so the files that describe it are deleted first.
    rm -f "$notes-restored.json" "$notes-goal" "$data/global/pg_control"
    sync "${data%/*}"
    [ ! -d "$data/global" ] || sync "$data/global"
    rm -rf "$data"
    exit 0
fi
linked=
[ ! -L "$data/pg_wal" ] || linked=$(readlink -f "$data/pg_wal")
log=${linked%.aside-*}
while aside=aside-$(date -u +%Y%m%dT%H%M%SZ); [ -e "$data.$aside" ] || [ -e "$log.$aside" ]; do sleep 1; done
# The link to a separate WAL directory changes first. After an interruption, it has the name that the directory gets.
if [ -n "$log" ]; then
    if [ "$linked" = "$log" ]; then
        linked=$log.$aside
        ln -sfn "$linked" "$data/pg_wal"
        sync "$data"
    fi
    # If the data has its WAL elsewhere already, the usual name still has to be free for the next clone.
    [ ! -d "$linked" ] || linked=$log.$aside
    [ ! -d "$log" ] || mv "$log" "$linked"
    sync "${log%/*}/"
fi
mv "$data" "$data.$aside"
sync "${data%/*}"

# Deletes all that set_aside.sh has renamed, of a member that runs, and prints how many KiB that were.
data=${PGDATA:-@PGDATA@}
used=$(readlink -f "$data/pg_wal")
set --
for old in "$data".aside-*; do
    [ ! -d "$old" ] || set -- "$@" "$old"
done
for old in "$data" "$@"; do
    ! log=$(readlink "$old/pg_wal") || break
done
# Logs with a directory of their own are beside the one in use. They go first: cut short, this can be run again.
# After a major upgrade, the one in use has a suffix that earlier ones lack.
name=${log##*/}
[ -z "$log" ] || for old in "${log%/*}/${name%%.*}"*.aside-*; do
    [ ! -d "$old" ] || [ "$(readlink -f "$old")" = "$used" ] || set -- "$old" "$@"
done
# What a killed clone has left.
[ ! -d "$data.clone" ] || { rm -f "${data%/*}/backup-postgres.log" "${data%/*}/backup-sql.log" && set -- "$@" "$data.clone"; }
[ $# -gt 0 ] || exit 0
du -skc "$@" | tail -n 1 | cut -f 1
# previous_data.sh ignores a directory without a control file, so it never brings back partly deleted data.
for old in "$data".aside-*/global; do
    [ ! -d "$old" ] || { rm -f "$old/pg_control" && sync "$old"; } || exit
done
rm -rf "$@"

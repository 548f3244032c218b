# shellcheck shell=sh disable=SC2154
# Reports what a member and its server are busy with, during a window of time. Runs in the member's container.
#
# Each line begins with a word that says what it is about. See MemberWorkload.swift.
#
# Parameters: `programs`, the directory of PostgreSQL's versions; `seconds`, the window, which may be 0; `workload_sql`.

query() { # SECONDS DATABASE [ARGUMENT…]
    limit=$1 address="postgresql:///$2$login"
    shift 2
    timeout "$limit" psql -X -q -w -A -t -U postgres -d "$address" "$@"
}

# A container sees the load and the CPU times of its server.
report_server() {
    read -r load _ </proc/loadavg && echo "load $load"
    read -r times </proc/stat && echo "$times"
    echo "disks $(stat -f -c '%a %b %S' "$PGDATA/" "$PGDATA/pg_wal/" | tr '\n' ' ')"
}

# Only a session in a table's own database can tell its name.
report_tables() {
    printf '%s\n' "$said" | while read -r word database tables; do
        [ "$word" != lookup ] || query 1 "$database" -c "SELECT 'table ' || json_build_object('database', current_database(),
            'oid', oid::bigint, 'name', oid::regclass::text) FROM pg_class WHERE oid IN ($tables)" </dev/null
    done
}

exec 2>/dev/null
prepare_session '-c statement_timeout=3s -c jit=off -c work_mem=128MB -c pg_stat_statements.track=none -c log_statement=none -c log_min_duration_statement=-1'
export PGCONNECT_TIMEOUT=3
report_server
# A login that waits for a locked catalog keeps its slot even after the client has left, so one is enough.
if grep -qsaE '^postgres: .*postgres postgres \[local\] (startup|authentication) waiting' /proc/[0-9]*/cmdline; then
    echo 'psql: error: logins are waiting for a lock on a system catalog'
    exit 0
fi
# Replication connections have slots of their own, and can run SQL. So they work when even superusers are refused.
for login in '' '?replication=database'; do
    said=$(printf %s "$workload_sql" | query $((seconds + 5)) postgres 2>&1)
    status=$?
    case $status:$said in 2:*"too many clients"*) echo full ;; *) break ;; esac
done
printf '%s\n' "$said"
[ "$status" != 124 ] || echo "psql: error: the query timed out"
[ "$seconds" = 0 ] || report_server
report_tables
exit 0

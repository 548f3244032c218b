# shellcheck shell=sh disable=SC2154
# Prints the cluster's roles and databases, and then the contents of some databases. Runs in the leader's container.
#
# Parameters: `programs`, the directory of PostgreSQL's versions; `cluster_sql` and `contents_sql`; `seconds`;
# `sessions`, the number of sessions that share the databases: 1 or 2.

# Debian's wrapper for psql takes longer than the queries.
! read -r version 2>/dev/null <"$PGDATA/PG_VERSION" || PATH=$programs/$version/bin:$PATH
export PGAPPNAME=matriarch PGCONNECT_TIMEOUT=5
export PGOPTIONS='--search_path=pg_catalog --role=none --statement_timeout=20s --jit=off'
# A login trigger would run as the superuser, and could write.
case $version in 1[7-9] | [2-9][0-9]) PGOPTIONS="$PGOPTIONS -c event_triggers=off" ;; esac

# After the first line, a failure leaves only the contents of the session's remaining databases unknown.
report() { # SESSION
    [ "$1" = 0 ] || cluster_sql=
    said=$(printf %s "$cluster_sql$contents_sql" | timeout "$seconds" psql -X -q -w -A -t -v ON_ERROR_STOP=1 -U postgres -d postgres \
        -v session="$1" -v sessions="$sessions")
    status=$?
    [ -n "$said" ] || return $status
    printf '%s\n' "$said"
}

# Two sessions run concurrently, and the second one's output follows the first one's.
if [ "$sessions" = 1 ]; then report 0; else report 1 | { report 0 </dev/null && cat; }; fi

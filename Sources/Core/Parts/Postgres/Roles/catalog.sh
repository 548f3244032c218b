# shellcheck shell=sh disable=SC2154
# Prints the cluster's roles and databases, and then the contents of some databases. Runs in the leader's container.
#
# Parameters: `programs`, the directory of PostgreSQL's versions; `cluster_sql` and `contents_sql`; `seconds`;
# `sessions`, the number of sessions that share the databases: 1 or 2.

prepare_session '--role=none --statement_timeout=20s --jit=off'
export PGCONNECT_TIMEOUT=5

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

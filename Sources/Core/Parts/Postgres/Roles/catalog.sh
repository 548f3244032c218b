# shellcheck shell=sh disable=SC2154
# Prints the cluster's roles and databases, and then the contents of some databases. Runs in the leader's container.
#
# Parameters: `programs`, the directory of PostgreSQL's versions; `sql`; `seconds`.

# Debian's wrapper for psql takes longer than the queries.
! read -r version 2>/dev/null <"$PGDATA/PG_VERSION" || PATH=$programs/$version/bin:$PATH
export PGAPPNAME=matriarch PGCONNECT_TIMEOUT=5
export PGOPTIONS='--search_path=pg_catalog --role=none --statement_timeout=20s --jit=off'
said=$(printf %s "$sql" | timeout "$seconds" psql -X -q -w -A -t -v ON_ERROR_STOP=1 -U postgres -d postgres)
status=$?
# After the first line, a failure leaves only the contents of the remaining databases unknown.
[ -n "$said" ] || exit $status
printf '%s\n' "$said"

# shellcheck shell=sh disable=SC2154
# Runs one query as the superuser. Runs in a member's container, after reading_session.sh.
#
# Parameters: `database`, as an address; `query`.

prepare_session '--role=none --statement_timeout=20s --jit=off'
exec timeout 25 psql -X -q -w -A -t -U postgres -d "$database" -c "$query"

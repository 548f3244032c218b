# shellcheck shell=sh disable=SC2154
# The start of each program that reads PostgreSQL as the superuser in a member's container.
#
# Parameter: `programs`, the directory of PostgreSQL's versions.

prepare_session() { # OPTIONS
    version=
    # Debian's wrapper for psql takes longer than the queries.
    ! read -r version 2>/dev/null <"$PGDATA/PG_VERSION" || PATH=$programs/$version/bin:$PATH
    export PGAPPNAME=matriarch PGOPTIONS="--search_path=pg_catalog $1"
    # A login trigger would run as the superuser, and could write.
    case $version in 1[7-9] | [2-9][0-9]) PGOPTIONS="$PGOPTIONS -c event_triggers=off" ;; esac
}

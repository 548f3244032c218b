# shellcheck shell=sh disable=SC2154
# Lists the directories in which a PostgreSQL member keeps data, with symbolic links resolved. It reads the files, so
# PostgreSQL need not run. Each line has a kind, `present` or `missing`, a path and a name, separated by tabs. The last
# line is `listed`.
#
# Parameters: `usual`, the image's data directory; `programs`, the directory of PostgreSQL's versions; `beside`, which
# is set in a temporary container that has the member's mounts but not the member's own file system.

place() { # KIND DIRECTORY NAME [FILE]
    state=present
    [ -n "${beside-}" ] || [ -e "${4:-$2}" ] || state=missing
    path=$(readlink -m -- "$2") || exit
    case $path$3 in *[[:cntrl:]]*) echo "the path of a data directory contains a control character" >&2; exit 1 ;; esac
    printf '%s\t%s\t%s\t%s\n' "$1" "$state" "$path" "$3"
}

tablespace_names() {
    export PGDATA="$data"
    prepare_session ''
    timeout 2 psql -XqwAt -F ' ' -U postgres -d postgres \
        -c "SELECT oid, quote_ident(spcname) FROM pg_tablespace WHERE spcname !~ '[[:cntrl:]]'"
}

list_places() {
    data=${PGDATA:-$usual}
    case $data in /*) ;; *) data=$PWD/$data ;; esac
    # A member that is still being created has no data directory, but an unreadable one proves nothing.
    parent=$data
    while [ ! -e "${parent:-/}" ]; do parent=${parent%/*}; done
    [ -x "${parent:-/}" ] || { echo "$data is not readable" >&2; exit 1; }
    place data "$data" '' /
    if [ -L "$data/pg_wal" ] || [ -d "$data/pg_wal" ]; then place wal "$data/pg_wal" '' /; fi
    names=
    for link in "$data"/pg_tblspc/*; do
        [ -L "$link" ] || continue
        [ -n "$names" ] || names=$(tablespace_names 2>/dev/null </dev/null) || names=unknown
        name=$(printf '%s\n' "$names" | sed -n "s/^${link##*/} //p")
        set -- "$link"/PG_*
        place tablespace "$link" "${name:-${link##*/}}" "$1"
    done
    cd "$data" 2>/dev/null || return 0
    for link in base base/* global pg_commit_ts pg_logical pg_multixact pg_replslot pg_twophase pg_xact \
        pg_tblspc pg_tblspc/*/PG_* pg_tblspc/*/PG_*/*; do
        case $link in */pgsql_tmp) continue ;; esac
        [ ! -L "$link" ] || place link "$link" "$link"
    done
}

list_places
echo listed

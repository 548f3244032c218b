# shellcheck shell=sh
# Lists a member's data directories by major version, or brings one back. It runs beside the member's volumes.
#
#   list                           prints `current|aside VERSION SYSTEM TIME` for each directory
#   bring-back VERSION SET_ASIDE   sets the current data aside, and moves the newest data of that version into place
set -eu
data=${PGDATA:-@PGDATA@}

directories() {
    for directory in "$data" "$data".aside-*; do
        control=$directory/global/pg_control
        [ -s "$control" ] || continue
        if [ "$directory" = "$data" ]; then kind=current; else kind=aside; fi
        echo "$kind $(cat "$directory/PG_VERSION") $(od -An -N8 -tu8 "$control" | tr -d ' ')" \
            "$(stat -c %Y "$control") $directory"
    done
}

if [ "$1" = list ]; then
    directories | cut -d ' ' -f -4
    echo listed
    exit
fi

previous=$(directories | grep "^[a-z]* $2 " | sort -s -k 4,4nr | head -n 1 | cut -d ' ' -f 5-)
if [ -z "$previous" ]; then
    echo "the data of PostgreSQL $2 no longer exists on this member" >&2
    exit 1
fi
[ "$previous" != "$data" ] || exit 0
sh -c "$3" sh all
[ ! -d "$data" ] || rmdir "$data"
# `restore --forget` must not mistake the WAL directory for one that is still set aside.
if log=$(readlink "$previous/pg_wal") && [ "$log" != "${log%.aside-*}" ]; then
    [ ! -d "$log" ] || mv -T "$log" "${log%.aside-*}"
    ln -sfn "${log%.aside-*}" "$previous/pg_wal"
fi
mv "$previous" "$data"
sync -f "$data"

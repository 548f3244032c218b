# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# The part of `archive` that is PostgreSQL's archive_command.

send() { # PATH
    walg 120 wal-push "$1" || { [ "$code" != 124 ] || touch "$notes-slow"; give_up; }
}

push() { # PATH
    place=$(own_place)
    # Until this one ends, its log tells how the last one ended.
    log=$notes-push.new
    trap 'mv "$log" "$notes-push.log"' EXIT
    everywhere push_file "$1" || exit 1
    : >"$log"
}

# `ready`, `stopping` and so on, or nothing where no server runs. After a crash its file may name another
# process.
server_state() {
    read -r pid 2>/dev/null <"$PGDATA/postmaster.pid" &&
        [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = postgres ] &&
        sed -n 8p "$PGDATA/postmaster.pid"
}

push_file() { # PATH
    # WAL-G sends up to 15 more files at the same time. Over a slow line none of them would arrive.
    # And it remembers these as sent, whatever the store.
    [ "$stores" = 1 ] && [ -z "$(find "$notes-slow" -mmin -60 2>/dev/null)" ] ||
        export WALG_UPLOAD_CONCURRENCY=1
    limit=
    case $(server_state) in
        # Postgres does not stop before this ends, and tries three times. A store that hangs is asked once.
        # One that is slow gets everything: nobody else may have these files.
        stopping*) is_heard && limit=10 ;;
        # After a crash Patroni sends all that waits before it starts the server, and nobody has a database
        # meanwhile. It may also have the only copy, and rewind this data next. So it goes on for as long as
        # files arrive. What is left goes with the next history.
        '')
            is_heard
            [ "$(find "$notes-crash" -mmin -10 2>/dev/null)" ] || : >"$notes-crash"
            [ "$(find "$notes-crash" -newermt '20 seconds ago')" ] ||
                fail slow "The WAL is sent once the server runs."
            # Others beside it would take its time.
            export WALG_UPLOAD_CONCURRENCY=1 WALG_PREVENT_WAL_OVERWRITE=true
            claim_site 10
            case ${1##*/} in 00000001*) ;; *) catalog check_former_leader "${1##*/}" || silent ;; esac
            walg 10 wal-push "$1" || silent
            : >"$notes-crash"
            return ;;
        # Nor does it stop, or start again after a crash, before one that began earlier ends. So a store that
        # needed too long is asked first whether it is there.
        *) [ -z "$(find "$notes-slow" -mmin -60 2>/dev/null)" ] || limit=30 ;;
    esac
    [ -z "$limit" ] || walg "$limit" st ls basebackups_005/ >/dev/null || silent
    claim_site 30
    case $1 in *.history) begin_timeline "${1%/*}" "${1##*/}" ;; esac
    send "$1"
}

# Two sites share the store, and each promotion leaves its time there. A former primary that has come back finds a
# later one than its own, and must neither write nor delete anything.
claim_site() { # SECONDS
    [ "$(setting SITES)" ] || return 0
    own_promotion=$(sed -n 's/.*"promoted_at": *\([0-9]*\).*/\1/p' "$PGDATA/patroni.dynamic.json")
    promotions=$(walg "$1" st ls sites/) || { code=$? && silent; }
    last_promotion=$(say "$promotions" | sed -n 's/.* promoted-\([0-9]*\) *$/\1/p' | sort -n | tail -n 1)
    [ "${last_promotion:-0}" -le "${own_promotion:-0}" ] ||
        fail superseded "The other site was promoted after this one."
    [ "${last_promotion:-0}" = "${own_promotion:-0}" ] ||
        uname -n | walg "$1" st put -s "sites/promoted-$own_promotion" --no-compress --no-encrypt || give_up
}

# Restores follow the newest history file, so everything that it refers to has to be in order before it arrives.
begin_timeline() { # DIRECTORY NAME
    for newest in "$1"/*.history; do :; done
    if [ "$newest" = "$1/$2" ] && [ -e "$1/archive_status/$2.ready" ]; then
        [ "$(role)" != deposed ] ||
            fail abandoned "This member was promoted, but another member holds the leader lock."
        # A later attempt would find this member's own history file, and take it for another promotion's.
        promotion=$(stat -c '%n %i %Y' "$1/$2" && setting WALG_S3_PREFIX)
        if [ "$(cat "$notes-promotion$STORE" 2>/dev/null)" != "$promotion" ]; then
            catalog claim_new "$2" || give_up
            say "$promotion" >"$notes-promotion$STORE"
        fi
    else
        catalog claim_earlier "$2" || give_up
    fi
    # A leader that died may not have archived all of its WAL. Its successor has those files too, but PostgreSQL
    # considers them archived. Patroni also clears all marks after a crash.
    unsent=$(catalog unsent "$2" $(($(log_file_size) << 20))) || give_up
    for file in $unsent; do
        [ -e "$1/archive_status/$file.ready" ] || send "$1/$file"
    done
}

# Whoever found the store silent spares the next ones that wait.
is_heard() {
    [ -z "$(find "$notes-silent$STORE" -mmin -2 2>/dev/null)" ] ||
        fail slow "The store does not answer in time."
}

silent() {
    [ "$code" != 124 ] || touch "$notes-silent$STORE"
    give_up
}

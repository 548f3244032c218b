# shellcheck shell=sh disable=SC2015,SC2154,SC2174,SC3012,SC3013
# Written by Matriarch. The part of `archive` that restores a backup. Matriarch appends the files restore_*.sh.

# Besides what others on this disk need at least.
room() { say $(($(df -Pk "$PGDATA" | awk 'END { print $4 }') - 1048576)); }

check_room() {
    find_size
    [ $((size / 1024)) -lt "$(room)" ] || fail room "There is no room for the backup of $size bytes."
}

# These win over the files of the backup. Without workers no job and no subscription starts.
settings="-c archive_mode=off -c ssl=off -c logging_collector=off -c log_destination=stderr \
    -c lc_messages=C -c shared_buffers=128MB -c huge_pages=off -c synchronous_standby_names= \
    -c max_worker_processes=0 -c max_logical_replication_workers=0 \
    -c port=${PGPORT:-5432} -c unix_socket_directories=$notes-socket -c unix_socket_permissions=0700 \
    -c hba_file=$notes-hba.conf"

start_postgres() { # SETTING
    pg_ctl -D "$PGDATA" -w -t 5 -l "$notes-postgres.log" start -o "$settings ${1:+-c $1} \
        $(cat "$notes-libraries") -c hot_standby=off -c listen_addresses= \
        -c recovery_target_action=promote -c recovery_target_timeline=$timeline \
        -c 'restore_command=$here/${0##*/} fetch \"%f\" \"%p\"'" >/dev/null 2>&1
    # It is ready once the recovery is over.
    until grep -q ^ready "$PGDATA/postmaster.pid" 2>/dev/null; do
        sleep 0.2
        # The log may bring more than the backup had. Beside a copy, members use the disk.
        [ ! "${is_copy:-}" ] || [ "$(room)" -gt 0 ] || {
            pg_ctl -D "$PGDATA" -m immediate stop >/dev/null 2>&1
            fail room "There is less than 1 GiB left on the disk, so the restore was given up."
        }
        kill -0 "$(head -n 1 "$PGDATA/postmaster.pid" 2>/dev/null)" 2>/dev/null && continue
        # This image may lack a library that the backup names.
        [ ! -s "$notes-libraries" ] &&
            grep -qE 'could not (access file|load library)' "$notes-postgres.log" || return
        say "-c shared_preload_libraries=" >"$notes-libraries"
        start_postgres "$1"
        return
    done
    connect
}

stop_postgres() {
    pg_ctl -D "$PGDATA" -w -t 99999999 -m fast stop >/dev/null 2>&1 ||
        fail postgres "Postgres does not stop."
}

refuse() { # KIND SENTENCE
    stop_postgres
    fail "$@"
}

# Starts a server that gets the log up to the target.
replay() {
    if [ "$target" = latest ]; then
        start_postgres ''
        return
    fi
    start_postgres "recovery_target_time=${target%Z}+00" && return
    # It refuses a time that no commit comes after. The log is known to reach it, though.
    last=$(sed -n 's/.*redo done at \([^ ]*\).*/\1/p' "$notes-postgres.log" | tail -n 1)
    grep -q 'recovery ended before configured' "$notes-postgres.log" &&
        start_postgres "recovery_target_lsn=$last"
}

# In SQL, the databases whose indexes on text are in another order than that of this image's glibc or ICU. The
# backup may be from before a new image. PostgreSQL 13 and 14 don't keep by what order they sort.
misordered() {
    [ "$(cat "$PGDATA/PG_VERSION")" -ge 15 ] || { echo null; return; }
    echo "(select json_agg(datname order by datname) from pg_database where datallowconn
        and datcollversion <> pg_database_collation_actual_version(oid))"
}

# The backup is there by an earlier try of the same restore, which ended while it got the log.
is_fetched() { # TIME [DATA [BACKUP]]
    [ "$(cat "$notes-wanted" 2>/dev/null)" = "${3:-}" ] || return
    [ -e "$PGDATA/recovery.signal" ] && [ "$notes-goal" -nt "$notes-begun" ] &&
        [ "$(stat -c '%i %W' "$PGDATA")" = "$(cat "$notes-begun")" ] &&
        read -r own fetched moment _ <"$notes-goal" && [ "$moment" = "$1" ] || return
    data=${2:-}
    case $own in "${data#=}"*) ;; *) return 1 ;; esac
}

fetch_backup() { # TIME|latest [DATA [BACKUP]]
    [ -z "$(ls -A "$PGDATA")" ] || fail target "The data directory is not empty."
    # Data that nobody has used yet may be deleted. File systems use the number of a folder again.
    stat -c '%i %W' "$PGDATA" >"$notes-begun"
    say "${3:-}" >"$notes-wanted"
    choose "$@"
    settle
    check_room
    until say "$place $backup $1 ${2:-}" >"$notes-goal" && walg 0 backup-fetch "$PGDATA" "$backup"; do
        take_older || give_up
        settle
        find "$PGDATA" -mindepth 1 -delete
    done
    touch "$PGDATA/recovery.signal"
}

# For a standby site that follows only the archive. Patroni starts the data, and `fetch` brings its WAL.
seed() { # DATA
    umask 077
    mkdir -p "$PGDATA" && chmod 700 "$PGDATA" || fail room "The data directory cannot be made."
    fetch_backup latest "$1"
    rm "$PGDATA/recovery.signal" "$notes-goal" "$notes-begun"
    mkdir -p "$PGDATA/pg_wal"
}

# Says what came out, and refuses what is not what was asked for.
judge() {
    # Postgres takes what it cannot read for the end of the log.
    last=$(sed -n 's/.*redo done at \([^ ]*\).*/\1/p' "$notes-postgres.log" | tail -n 1)
    # Where an earlier start had it all, this one had nothing left to do.
    [ "$last" ] || last=$(sql "select checkpoint_lsn from pg_control_checkpoint()")
    file=$(sql "select pg_walfile_name(:'text')" "$last")
    grep -q 'recovery stopping before' "$notes-postgres.log" ||
        [ ! "${newest#????????}" \> "${file#????????}" ] ||
        refuse damaged "The log in the store cannot be read beyond $last, and goes on to $newest.$(other_backup)"
    found=$(sql "select json_build_object('place', split_part(:'text', ' ', 1),
        'backup', split_part(:'text', ' ', 2), 'system', split_part(:'text', ' ', 3),
        'seconds', split_part(:'text', ' ', 4)::int,
        'reindex', $(misordered), 'lastCommit', pg_last_xact_replay_timestamp(),
        'timeline', ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int,
        'bytes', (select sum(pg_database_size(oid)) from pg_database))" \
        "$place $backup $system $(($(date +%s) - began))") && [ "$found" ] ||
        refuse postgres "Postgres does not say what was restored: $(tail -n 1 "$notes-sql.log")"
    [ "$target" = latest ] ||
        [ "$(sql "select coalesce(pg_last_xact_replay_timestamp() <= :'text', true)" "$target")" = t ] ||
        refuse target "The restored data has commits from after the target."
    restored=$found
}

# Leaves a server that runs, and has recovered to the target.
recover() { # TIME|latest [DATA [BACKUP]]
    began=$(date +%s)
    # With `postgres.dataPath` this is a folder of the server that everybody may look into. Whoever reaches the
    # socket is superuser.
    umask 077
    mkdir -p "$notes-socket"
    mkdir -p -m 700 "$PGDATA" || fail room "The data directory cannot be made."
    # Another one may go on in a container that nobody waits for any more. Its Postgres has this open, too.
    exec 6<"${PGDATA%/*}"
    flock -w 5 6 || fail busy "Another restore is under way here."
    if is_fetched "$@"; then
        choose "$1" "=$own" "$fetched"
        rm -f "$PGDATA/postmaster.pid"
    else
        fetch_backup "$@"
    fi
    system=${place%%-*}
    # Whoever runs this data from here on archives to a place of its own.
    say "$system-$(date -u +%Y%m%dT%H%M%SZ)" >"$PGDATA/backup_place"
    say "$1${2:+ $2}${3:+ $3}" >"$PGDATA/backup_request"
    forget
    rm -f "$notes-list"
    mkdir -p -m 700 "$PGDATA/pg_wal"
    # Patroni leaves empty ones there, which Postgres takes for further targets.
    sed -i '/^recovery_target/d' "$PGDATA"/postgresql*.conf
    # It may have no TLS, so it is for private networks.
    { say "local all all trust" && printf "host${COPY_REQUIRES_TLS:+ssl}"' all all %s md5\n' samehost samenet 10.0.0.0/8 \
        172.16.0.0/12 192.168.0.0/16 169.254.0.0/16 100.64.0.0/10 fc00::/7 fe80::/10; } \
        >"$notes-hba.conf"
    for file in fetch.log postgres.log libraries; do : >"$notes-$file"; done
    # As Spilo does at its start. Text sorts by the locales that the data was made with.
    [ "${USE_OLD_LOCALES:-}" != true ] ||
        ln -snf /usr/lib/locale/locale-archive.18 /run/locale-archive
    programs
    export BACKUP_PLACE="$place"
    say "$plan" >"$notes-plan" || fail room "$no_room"
    until replay; do
        log=$notes-fetch.log
        reason=$(why)
        # Where only the store was away, Postgres goes on from where it was.
        case ${is_proof:-}$reason in down* | slow*)
            [ $(($(date +%s) - began)) -gt 86400 ] || { : >"$log" && sleep 5 && continue; } ;;
        esac
        [ "${reason%% *}" = other ] || give_up
        # It would fail in the same way again: the next try begins anew.
        rm -f "$notes-goal"
        fail damaged "Postgres cannot start: $(
            sed -n 's/^.*\(FATAL\|PANIC\): *//p' "$notes-postgres.log" | tail -n 1).$(other_backup)"
    done
    judge
}

# Members log in with the passwords of today, which the backup may not have. Spilo writes them so.
set_passwords() {
    for role in SUPERUSER STANDBY; do
        eval "name=\${PGUSER_$role:-} password=\${PGPASSWORD_$role:-}"
        [ "$name" ] && [ "$password" ] || continue
        password=$(say "$password" |
            sed "s/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g; s/\"/\&quot;/g; s/'/\&#x27;/g")
        # Neither the log nor the statistics of statements may keep them.
        sql "set log_statement = none; set log_min_error_statement = panic;
            set log_min_duration_statement = -1; set pg_stat_statements.track_utility = off;
            set pgaudit.log = none; set standard_conforming_strings = on;
            alter role :\"text\" password '$password'" "$name" ||
            refuse postgres "The password of $name cannot be set."
    done
}

# Applies the logins that Matriarch saved before it stopped the members. Adds to the report which roles lost their
# login, and which still have the password of the backup.
set_logins() {
    saved=$notes-logins.sql
    # They are from an abandoned restore if the member ran on long after they were saved.
    [ -e "$saved" ] && [ -z "$(find "${PGDATA%/*}"/data.aside-*/global/pg_control \
        -newermt "@$(($(stat -c %Y "$saved") + 3600))" 2>/dev/null)" ] || saved=/dev/null
    logins=$(sql "set search_path = pg_catalog, pg_temp;
        \\set VERBOSITY terse
        \\set saved '$saved'
        select json_object_agg(rolname, xmin::text) as before from pg_authid where rolcanlogin \\gset
        begin;
        \\i :saved
        commit;
        select json_build_object(
            'disabled', json_agg(rolname order by rolname) filter (where not rolcanlogin),
            'unchanged', json_agg(rolname order by rolname) filter (where pg_authid.xmin::text = value
                and rolpassword is not null and rolname <> all (string_to_array(:'text', ' '))))
        from pg_authid join json_each_text(:'before') on key = rolname" \
        "${PGUSER_SUPERUSER:-postgres} ${PGUSER_STANDBY:-standby}") ||
        refuse postgres "The current logins cannot be applied to the restored data."
    restored="${restored%\}}, \"logins\" : $logins}"
}

# A publisher does not send again what it has sent since the target, so a subscription would resume with a gap.
# Adds their names to the report.
disable_subscriptions() {
    disabled=$(sql "with disabled as (
            update pg_subscription set subenabled = false where subenabled returning subname, subdbid)
        select coalesce(json_agg(format('%I in %I', subname, datname) order by datname, subname), '[]')
        from disabled join pg_database on pg_database.oid = subdbid") ||
        refuse postgres "The subscriptions of the restored data cannot be disabled."
    restored="${restored%\}}, \"subscriptions\" : $disabled}"
}

restore() { # TIME|latest [DATA [BACKUP]]
    recover "$@"
    # A copy gets them when it starts.
    [ "${is_copy:-}" ] || set_logins
    # A copy runs no workers.
    [ "${is_copy:-}" ] || disable_subscriptions
    set_passwords
    stop_postgres
    report
}

report() {
    say "$restored" | tee "$notes-restored.json"
    rm -f "$notes-goal" "$notes-logins.sql" "$notes-plan"
}

serve() { # TIME|latest [DATA [BACKUP]]
    is_copy=1
    [ -e "$notes-restored.json" ] || restore "$@"
    # Earlier versions made none.
    mkdir -p "$notes-socket"
    programs
    [ ! "${COPY_CERTIFICATE:-}" ] || settings="$settings -c ssl=on -c ssl_ca_file= -c ssl_crl_file= \
        -c ssl_cert_file=$COPY_CERTIFICATE -c ssl_key_file=$COPY_CERTIFICATE"
    # shellcheck disable=SC2046,SC2086 # one word a setting
    exec postgres -D "$PGDATA" $settings $(cat "$notes-libraries") -c "listen_addresses=*"
}

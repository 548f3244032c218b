# shellcheck shell=sh disable=SC2034,SC2154,SC3013
# The part of `archive` that takes backups, deletes expired ones, and waits for WAL to be archived.

needs_log() {
    [ "$(sql "select current_setting('archive_mode')")" != off ] ||
        fail settings "archive_mode is off, and without the WAL no backup can be restored."
}

# Waits until the log so far is in the store.
send_log() {
    last=$(sql "select txid_current(); select pg_walfile_name(pg_switch_wal())") ||
        fail postgres "Postgres does not answer."
    last=${last##*
}
    for _ in $(seq 1500); do
        waiting=$(sql "select count(*) from pg_ls_archive_statusdir()
            where name like '%.ready' and name collate \"C\" <= '$last.ready'")
        [ "$waiting" != 0 ] || return 0
        sleep 0.2
    done
    log=$notes-push.log
    give_up
}

# If a replica was promoted by mistake, restores would follow its timeline. A former leader finds the same in object
# storage, so only the holder of the leader lock may overrule it.
claim_timeline() {
    place=$(own_place)
    claim_site 60
    timeline=$(own_timeline) && [ "$(catalog contested "$timeline")" = yes ] && [ "$(role)" = leader ] || return 0
    catalog claim_current "$timeline" && forget
}

flush() {
    leads || fail replica "Only the leader can do that."
    needs_log
    everywhere claim_timeline || :
    # What `reach` says lies by so much behind the end of the log.
    sleep 2
    send_log
}

# WAL-G does not replace an object here, so each test has a name of its own. It is locked like the WAL.
probe_store() {
    echo "Matriarch tested that it can write here." |
        walg 60 st put -s "probes/$(date -u +%Y%m%dT%H%M%S.%NZ)" --no-compress --no-encrypt &&
        walg 60 st ls probes/ >/dev/null
}

probe() { everywhere probe_store || give_up; }

expire() { catalog expire "$(setting KEEP_DAYS)" "$(cat "$notes-base$STORE")"; }

# Retention reads the whole archive, and so also finds a foreign timeline that has no history file.
delete_old() {
    expire && return
    case $(why) in abandoned*) ;; *) return 1 ;; esac
    [ "$(role)" = leader ] && catalog claim_current "$(own_timeline)" && expire
}

# Changes are told by places in the log. So they build only on this member's own last backup, in this timeline
# and with these settings.
has_base() {
    [ "$(setting DELTAS)" ] && [ "$notes-base$STORE" -nt "$here/store.env" ] || return
    # A replica's last checkpoint can be on an earlier timeline.
    timeline=$(sql "select lpad(upper(to_hex(greatest(timeline_id, (select received_tli from pg_stat_wal_receiver)))), 8, '0')
        from pg_control_checkpoint()")
    base=$(grep "^base_$timeline" "$notes-base$STORE") && [ "$(catalog newest)" = "$base" ]
}

push_data() { # [cron]
    # What a person asks for is whole: it may be to replace a damaged one.
    [ "${1:-}" != cron ] || ! has_base || is_delta=1
    claim_site 60
    niceness=5
    walg 0 backup-push "$PGDATA" || give_up
    sed -n 's/.*Wrote backup with name \([^ ]*\).*/\1/p' "$log" | tee "$notes-base$STORE" 2>/dev/null || :
}

# The replica that makes the backups of the schedule, if one is to: the first that streams from the leader, could
# lead, and is at most a gigabyte behind.
chosen() {
    [ "$(setting BY_REPLICA)" ] || return 0
    members 60 |
        awk -F '\t' 'NR == 1 { for (i = 1; i <= NF; i++) if ($i ~ /Lag/) lags[i] }
            { for (i in lags) if ($i + 0 > 1024) next }
            $5 == "streaming" && $4 !~ /Leader/ && !/replicatefrom|nofailover/ { print $2 }' | sort | head -n 1
}

# From a replica, with the login that Patroni has.
on_leader() { # COMMAND…
    (
        way=$(sql "select sender_port || ' ' || sender_host from pg_stat_wal_receiver") && [ "$way" ] || exit
        login() {
            python3 -I -c 'import sys, yaml
print(yaml.safe_load(open(sys.argv[1]))["postgresql"]["authentication"]["superuser"][sys.argv[2]])' \
                "${HOME:-}/postgres.yml" "$1" 2>/dev/null
        }
        PGPORT=${way%% *} PGHOST=${way#* } PGPASSWORD=$(login password)
        export PGPASSWORD PGCONNECT_TIMEOUT=10
        if trusted=$(login sslrootcert) && [ -s "$trusted" ]; then
            export PGSSLMODE=verify-ca PGSSLROOTCERT="$trusted"
        fi
        "$@"
    )
}

# A replica's backup begins at the leader's last checkpoint, and is named after that. So it needs a new one.
catch_up() {
    since=$(on_leader sql "select pg_switch_wal(); checkpoint; select pg_current_wal_lsn()") ||
        fail postgres "This replica cannot log in to the leader."
    for _ in $(seq 3000); do
        [ "$(sql "select pg_last_wal_replay_lsn() >= :'text'" "${since##*
}")" != t ] || return 0
        sleep 0.2
    done
    fail replica "This replica is more than ten minutes behind the leader."
}

# Whoever makes one while others wait does not wait for hours: it goes on behind this answer.
begin() {
    rm -f "$notes-ended"
    {
        (backup "") >/dev/null 2>"$notes-begin.log"
        say $? >"$notes-ended"
    } </dev/null >/dev/null 2>&1 &
    for _ in $(seq 600); do
        [ ! -s "$notes-ended" ] || break
        sleep 0.5
    done
    [ -s "$notes-ended" ] || return 0
    cat "$notes-begin.log" >&2
    return "$(cat "$notes-ended")"
}

# Since when one is being made, if so.
under_way() {
    [ ! -s "$notes.lock" ] || flock -ns "$notes.lock" true || cat "$notes.lock"
}

backup() { # [cron|begin|wait]
    if grep -qs '"standby_cluster": *{' "$PGDATA/patroni.dynamic.json"; then
        [ "${1:-}" != cron ] || return 0
        fail replica "This site is the standby. Only the primary site takes backups."
    fi
    if [ "${1:-}" = begin ]; then
        # One that is being made will do.
        flock -ns "$notes.lock" true || return 0
        begin
        return
    fi
    # This is no failed backup to remember: the site may become the primary again.
    (place=$(own_place) && everywhere claim_site 60) 2>/dev/null || case $(why) in superseded*) give_up ;; esac
    leads && own='' || own=$(uname -n)
    [ "$own" ] || (log=$notes-claim.log && everywhere claim_timeline) || :
    if [ "${1:-}" = cron ]; then
        # All members have the same schedule.
        [ "$(chosen)" = "$own" ] || return 0
    elif [ "$own" ] && [ -z "$(setting BY_REPLICA)" ]; then
        fail replica "Another member leads."
    fi
    is_replica=$own
    [ "$own" ] || [ "$(role)" != deposed ] || fail replica "Another member holds the leader lock."
    needs_log
    # One that is being made will do, once it is in the store.
    if [ "${1:-}" = wait ] && ! flock -ns "$notes.lock" true; then
        begun=$(cat "$notes.lock")
        flock -s "$notes.lock" true
        ! grep -q "\"start\":\"$begun\".*\"error\":null" "$notes.json" || return 0
    fi
    exec 9>>"$notes.lock"
    # A look holds it for a moment.
    flock -w 0.3 9 || fail busy "Another backup is being made."
    start=$(now) name='' warning='' error="The backup was interrupted."
    say "$start" >"$notes.lock"
    trap 'exit 1' HUP INT TERM
    trap 'say "{\"start\":\"$start\",\"end\":\"$(now)\",\"name\":$(quote "$name"),\"error\":$(
        quote "$error"),\"warning\":$(quote "$warning")}" >"$notes.new" &&
        mv "$notes.new" "$notes.json"' EXIT
    place=$(own_place)
    [ -z "$is_replica" ] || catch_up
    name=$(everywhere push_data "${1:-}") || give_up
    name=${name%%
*}
    if [ "$is_replica" ]; then
        on_leader send_log || fail postgres "The leader did not send the WAL that this backup needs."
    else
        send_log
    fi
    everywhere delete_old || warning="Old backups cannot be deleted: $(why | cut -d ' ' -f 2-)"
    forget
    case ${warning:+$(why)} in abandoned*) warning='' && give_up ;; esac
    error=
    say "{\"name\":\"$name\"}"
}

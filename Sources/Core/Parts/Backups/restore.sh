# Written by Matriarch. The part of `archive` that tells what the store has, and brings it back.

# Names go on into other commands, and whoever can write to the store chooses them. A cluster whose path
# begins with this one's has its folder here, too.
places() {
    place=
    found=$(walg 5 st ls) || return
    found=$(say "$found" | sed -nE 's/^dir +([^ ]+ +){5}(.*)\/ *$/\2/p' | grep '^[0-9]' | sort -r)
    stranger=$(say "$found" | grep -vxE '[0-9]+(-[0-9]{8}T[0-9]{6}Z)?|' | head -n 1)
    [ -z "$stranger" ] || {
        say "why: stranger The store has the folder $stranger, which is no name of ours: remove it." >>"$log"
        return 1
    }
    say "$found"
}

# When the file was written last. It has what was committed until then, but for commits of that very
# moment, which may be in the next one.
written() { # NAME
    found=$(walg 60 st cat "wal_005/$1.json") || return
    found=${found#*created_time\":\"}
    date -u -d "${found%%\"*} 1 second ago" +%Y-%m-%dT%H:%M:%SZ
}

# Finds the newest file, and up to when one can go.
reach() {
    reached=
    files=$(log_files) || return
    newest=${files##*
}
    newest=${newest%% *}
    [ -z "$newest" ] || reached=$(written "$newest")
}

describe() { # PLACE [quickly] - as JSON, without the last brace; quickly, with one proof alone
    place=$1
    made=$(backup_list 60 --json) || return
    proof=${2:+$(walg 60 st ls proofs/ | sed -n 's/.* \([^ ]*\)\.json\( .*\)*$/\1/p' | sort | tail -n 1)}
    proofs=$(walg 60 st cat -g "proofs/${proof:-*}.json") || return
    made=$(say "${made:-[]}" | sed 's/"backup_name":/"name":/g; s/"start_time":/"start":/g
        s/"finish_time":/"finish":/g; s/"pg_version":/"version":/g
        s/"uncompressed_size":/"size":/g; s/"compressed_size":/"compressed":/g')
    current=$([ "$1" = "$(own_place 2>/dev/null)" ] && echo true || echo false)
    request=$([ "$current" = false ] || cat "$PGDATA/backup_request" 2>/dev/null)
    printf '{"place":"%s","system":"%s","isCurrent":%s,"request":%s,"backups":%s,"proofs":[%s]' \
        "$1" "${1%%-*}" "$current" "$(quote "$request")" "$made" "$(say "$proofs" | paste -sd, -)"
}

list() {
    all=$(places) || give_up
    lines=
    for place in $all; do
        line=$(describe "$place") && reach || give_up
        lines="$lines${lines:+,}$line,\"reachesTo\":$(quote "$reached")}"
    done
    say "{\"places\":[$lines]}"
}

# The last file before the first hole in the log behind this one, if there is any. Then a word: `lost`,
# or `late` where what is missing may still arrive.
hole() { # NAME FILES
    # There may be a million.
    say "$2" | sort -k 1.9,1 | awk -v last="$1" -v settled="$(settled)" '
        function after(name) {
            count = 0
            for (digit = 21; digit <= 24; digit++)
                count = count * 16 + index("123456789ABCDEF", substr(name, digit, 1))
            return substr(name, 9, 12) sprintf("%04X", count + 1)
        }
        substr($1, 9) <= substr(last, 9) { next }
        # What the last half counts to depends on the size of the files. It is all ones then.
        substr($1, 9) != after(last) &&
            !(substr($1, 17) == "00000000" && substr(last, 17) ~ /^0*[137]?F*$/) &&
            !before { before = last }
        before && $2 " " $3 <= settled { word = "lost"; exit }
        { last = $1 }
        END { if (before) print before, word ? word : "late" }'
}

# How far one can go from the newest backup, if a failover has lost files of the log since.
gap() { # NAME
    timeline=$(sql "select left(pg_walfile_name(pg_current_wal_lsn()), 8)") || return 0
    case $1 in '' | "base_$timeline"*) return ;; esac
    known=$(grep -s "^$1 $timeline " "$notes-gap") && say "${known##* }" && return
    files=$(log_files) || return
    before=$(hole "${1#base_}" "$files")
    case $before in *late) return ;; esac
    [ -z "$before" ] || before=$(written "${before% *}") || return
    say "$before"
    # The list is long, and stays as it is once this leader has sent what there was before its time.
    ! say "$files" | grep -q "^$timeline" || ls "$PGDATA/pg_wal/archive_status" | grep -q 'ready$' ||
        say "$1 $timeline $before" >"$notes-gap"
}

# The first one has just answered.
answers() { [ "$STORE" = 1 ] || walg 60 st ls >/dev/null || give_up; }

# Leaves beside the data what the store has, and `ok` or why it could not be asked.
ask() {
    exec 8>"$notes-ask.lock"
    flock -w 5 8 && ! has_answer 1 || return 0
    : >"$notes-store.new"
    log=$notes-ask.log place=$(own_place) outcome=ok
    if found=$(describe "$place" quickly) &&
        end=$(gap "$(say "$found" | grep -oE '"name":"base_[0-9A-F]{24}' | tail -n 1 | cut -c 9-)"); then
        # On a full disk an empty list would read as a store without backups.
        if say "\"backups\":[$found}],\"gap\":$(quote "$end")" >"$notes-list.new"; then
            mv "$notes-list.new" "$notes-list"
            everywhere answers
        else
            outcome=$no_room
        fi
    else
        false
    fi || outcome=$(why | cut -d ' ' -f 2-)
    # Unless it is to be forgotten.
    if [ -e "$notes-store.new" ]; then
        say "$outcome" >"$notes-store.new"
        mv "$notes-store.new" "$notes-store"
    fi
}

# Finds the newest backup that ended before a time, and refuses what the store does not reach.
choose() { # TIME|latest [DATA]
    target=$1
    case $target in
        latest) ;;
        *T*[Zz] | *T*[+-]??:?? | *T*[+-]????)
            target=$(date -u -d "$1" +%Y-%m-%dT%H:%M:%S.%6NZ) || fail target "$1 is not a time." ;;
        *) fail target "$1 is not a time with its zone, such as 2030-12-31T23:59:59Z." ;;
    esac
    all=$(places) || give_up
    case ${2:-} in
        =*) all=$(say "$all" | grep -Fx "${2#=}") ;;
        *) all=$(say "$all" | grep "^${2:-}") ;;
    esac
    systems=$(say "$all" | sed 's/-.*//' | sort -u)
    case $systems in *"
"*) fail target "The store has backups of several databases; name whose you mean: $(echo $systems)." ;;
    esac
    all=$(backups "$all") || give_up
    [ "$all" ] || fail target "There is no backup in the store."
    chosen=$(say "$all" | awk -v target="$target" '$1 < target' | tail -n 1)
    [ "$chosen" ] || fail target "The target is before the end of the oldest backup, ${all%% *}."
    take $chosen
    reach || give_up
    [ "$target" = latest ] || [ ! "$target" \> "$reached" ] ||
        fail target "The target is later than what the store has: $end to $reached."
}

take() { # END PLACE NAME
    end=$1 place=$2 backup=$3
}

# The file of the log that the backup begins with.
first_file() { say "${backup#base_}" | cut -c -24; }

# The backup, and those that it builds on. One that has only changes ends with the first file of the one before.
chain() {
    say "$all" | sort -r | awk -v place="$place" -v wanted="$backup" '
        $2 != place || (found ? index($3, wanted) != 1 : $3 != wanted) { next }
        { print $3; found = 1; wanted = "base_" substr($3, 33) }
        $3 !~ /_D_/ { whole = 1; exit }
        END { exit !whole }'
}

# The log leads on from the backup before a damaged one, too. A proof is of the newest.
take_older() {
    [ ! "${is_proof:-}" ] || return
    case $(why) in damaged*) ;; *) return 1 ;; esac
    older=$(say "$all" | awk -v end="$end" -v place="$place" '$1 < end && $2 == place' | tail -n 1)
    [ "$older" ] || return
    damaged="${damaged:+$damaged, }$end"
    take $older
}

settle() {
    until (check_backup) 2>/dev/null; do take_older || give_up; done
}

check() { # TIME|latest [DATA]
    # Two at once would read each other's files.
    exec 7>"$notes-check.lock"
    flock 7
    damaged=
    choose "$@"
    settle
    find_size
    while
        say "$files" | grep -q "^$(first_file) " ||
            fail missing "The store has lost $(first_file), the WAL file that this backup begins with."
        before=$(hole "$(first_file)" "$files")
        [ "$before" ]
    do
        end=$(written "${before% *}") || give_up
        [ "$target" = latest ] || [ "$target" \> "$end" ] || break
        case $before in *lost)
            fail missing "The store lacks a part of the WAL. This backup leads to $end at most." ;;
        esac
        sleep 2
        files=$(log_files) || give_up
    done
    say "{\"place\":\"$place\",\"backup\":\"$backup\",\"size\":$size,\"damaged\":$(quote "$damaged")}"
}

# One can go to what is before a lost part of the log, also if no commit comes after the target there.
stop_before_hole() {
    [ "$target" != latest ] || return 0
    before=$(hole "$(first_file)" "$files")
    case $before in *lost) ;; *) return 0 ;; esac
    before=${before% *}
    reached=$(written "$before") || give_up
    [ "$target" \> "$reached" ] || newest=$before
}

# One of the smallest files of the backup, which tell whose it is and whether the key is right.
peek() { # NAME
    walg 60 st cat --decrypt --decompress "basebackups_005/$backup/tar_partitions/$1.tar.lz4" \
        >"$notes-$1.tar" && tar -xOf "$notes-$1.tar" 2>/dev/null
}

# Those that the backup consists of, and once more, behind a word, the one that has the label: WAL-G before 3.0.5
# names it by a number. The list of all files ends with them: `"part_001.tar.lz4":["/base/1/1255",…],`.
parts() {
    awk -v RS=']' 'match($0, /"[a-z0-9_]+\.tar\.lz4":\[/) {
        name = substr($0, RSTART + 1, RLENGTH - 4)
        print name
        if (index($0, "\"backup_label\"")) print "label", name
    }' | sort
}

check_backup() {
    names=$(chain) || fail damaged "The backup is damaged: the one that it builds on is missing."
    for backup in $names; do check_parts; done
}

check_parts() {
    wanted=$(walg 0 st cat "basebackups_005/$backup/files_metadata.json" | parts)
    [ "$wanted" ] || give_up
    label=$(say "$wanted" | sed -n 's/^label \(.*\)\.tar\.lz4$/\1/p')
    if ! peek pg_control >"$notes-control"; then
        reason=$(why)
        [ "${reason%% *}" = other ] || give_up
        peek "${label:-backup_label}" >/dev/null || fail key "The encryption key is not that of the backup."
        fail damaged "The backup is damaged: a part of it cannot be read."
    fi
    system=$(od -An -N8 -tu8 "$notes-control" | tr -d ' ')
    [ "$system" = "${place%%-*}" ] || fail system "The backup is of another system, $system."
    # WAL-G does not notice that a part is missing. Without the label the data would be damaged.
    found=$(walg 60 st ls "basebackups_005/$backup/tar_partitions" | grep -oE '[a-z0-9_]+\.tar\.lz4')
    [ "$label" ] && [ -z "$(say "$wanted" | sed '/^label/d' | grep -vxF "$found")" ] ||
        fail damaged "The backup is damaged: a part of it is missing."
}

# Changes mostly take the place of what was there.
find_size() {
    size=0
    for name in $(chain); do
        own=$(walg 60 st cat "basebackups_005/$name/metadata.json") || give_up
        own=${own#*uncompressed_size\":}
        own=${own%%[!0-9]*}
        [ "$own" ] || fail damaged "The backup is damaged: it does not tell its size."
        size=$((own > size ? own : size))
    done
}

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
        -c recovery_target_action=promote \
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
is_fetched() { # TIME [DATA]
    [ -e "$PGDATA/recovery.signal" ] && [ "$notes-goal" -nt "$notes-begun" ] &&
        [ "$(stat -c '%i %W' "$PGDATA")" = "$(cat "$notes-begun")" ] &&
        read -r own fetched moment _ <"$notes-goal" && [ "$moment" = "$1" ] || return
    data=${2:-}
    case $own in "${data#=}"*) ;; *) return 1 ;; esac
}

fetch_backup() { # TIME|latest [DATA]
    [ -z "$(ls -A "$PGDATA")" ] || fail target "The data directory is not empty."
    # Data that nobody has used yet may be deleted. File systems use the number of a folder again.
    stat -c '%i %W' "$PGDATA" >"$notes-begun"
    choose "$@"
    settle
    check_room
    until say "$place $backup $*" >"$notes-goal" && walg 0 backup-fetch "$PGDATA" "$backup"; do
        take_older || give_up
        settle
        find "$PGDATA" -mindepth 1 -delete
    done
    touch "$PGDATA/recovery.signal"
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
        refuse damaged "The log in the store cannot be read beyond $last, and goes on to $newest."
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
recover() { # TIME|latest [DATA]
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
        choose "$1" "=$own"
        backup=$fetched
        rm -f "$PGDATA/postmaster.pid"
    else
        fetch_backup "$@"
    fi
    system=${place%%-*}
    # Whoever runs this data from here on archives to a place of its own.
    say "$system-$(date -u +%Y%m%dT%H%M%SZ)" >"$PGDATA/backup_place"
    say "$*" >"$PGDATA/backup_request"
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
    stop_before_hole
    # Nobody has to list the log to see that it ends there.
    export LOG_END="$newest"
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
            sed -n 's/^.*\(FATAL\|PANIC\): *//p' "$notes-postgres.log" | tail -n 1)"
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

# A clone takes no password of its origin, and reads no slot that its origin's subscriptions read.
make_own() {
    sql "update pg_authid set rolpassword = null;
        update pg_subscription set subenabled = false, subslotname = null, subconninfo = '';
        select split_part(:'text', ' ', 1) as role, split_part(:'text', ' ', 2) as old,
            split_part(:'text', ' ', 3) as new \gset
        select format('create role %I login replication', :'role')
            where not exists (select from pg_roles where rolname = :'role') \gexec
        select format('alter database %I rename to %I', datname, :'new') from pg_database
            where datname = :'old' and datname <> 'postgres'
            and not exists (select from pg_database where datname = :'new') \gexec
        " "${PGUSER_STANDBY:-standby} ${BACKUP_DATABASES:-}" ||
        refuse postgres "The clone cannot be parted from its origin: $(tail -n 1 "$notes-sql.log")"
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

restore() { # TIME|latest [DATA]
    recover "$@"
    [ -z "${BACKUP_ORIGIN:-}" ] || make_own
    # A copy gets them when it starts.
    [ "${is_copy:-}" ] || set_logins
    set_passwords
    stop_postgres
    say "$restored" | tee "$notes-restored.json"
    rm -f "$notes-goal" "$notes-logins.sql"
}

serve() { # TIME|latest [DATA]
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

outcome() { # COMMAND… - of a check, as JSON
    if ! command -v "$1" >/dev/null; then
        said="skipped: there is no ${1##*/}"
    elif said=$("$@" 2>&1); then
        said=passed
    fi
    case $said in *"checksums are not enabled"*) said="skipped: there are no checksums" ;; esac
    quote "$(say "$said" | head -n 1)"
}

# Everybody who looks into the store sees the outcome, also a bad one.
keep_proof() {
    proof="{\"start\":\"$start\",\"problem\":$(quote "$problem"),\"error\":$(quote "$error")"
    proof="$proof,\"loss\":$loss,\"checks\":$checks,\"restored\":$restored}"
    say "$proof"
    [ -z "$place" ] || say "$proof" |
        walg 10 st put -s "proofs/$start.json" --no-compress --no-encrypt || give_up
}

prove() { # [DATA]
    start=$(now) problem=interrupted error="The proof was interrupted." loss=null checks=null
    restored=null is_copy=1 is_proof=1
    trap 'exit 1' HUP INT TERM
    trap keep_proof EXIT
    recover latest "$@"
    [ -z "$reached" ] || loss=$(($(date -d "$start" +%s) - $(date -d "$reached" +%s)))
    # That of a newer PostgreSQL finds errors where 13 lacks what it calls.
    tables=$(outcome "/usr/lib/postgresql/$(cat "$PGDATA/PG_VERSION")/bin/pg_amcheck" --all --install-missing)
    stop_postgres
    pages=$(outcome pg_checksums --check)
    checks="{\"tables\":$tables,\"pages\":$pages}"
    for said in "$tables" "$pages"; do
        case $said in
            '"passed"' | '"skipped'*) ;;
            *)
                case $restored in *'"reindex" : ['*)
                    fail damaged "The restored data has errors, or only indexes from before another order of text." ;;
                esac
                fail damaged "The restored data has errors, which the checks name." ;;
        esac
    done
    problem='' error=''
}

#!/bin/sh
# Written by Matriarch. Keeps backups of this cluster, and brings them back. WAL-G does the work.
# store.env beside this file says where the store is.
#
#   push PATH                      archive_command
#   fetch NAME PATH                restore_command
#   backup [cron|begin|wait]       makes a backup, and deletes what is too old
#   flush                          on the leader: waits until what is committed is in the store
#   probe                          writes a test object to every store
#   look                           what status shows, quickly
#   forget                         has the next look ask the store again
#   list                           all there is in the store
#   check TIME|latest [DATA]       whether the store has what that takes
#   restore TIME|latest [DATA]     into an empty data directory
#   serve TIME|latest [DATA]       the same, and then runs Postgres on port 5432
#   prove [DATA]                   restores the newest backup, and checks what comes out
#
# DATA is a system's number, for its data and what was restored from it, or =PLACE for one place.
# With BACKUP_ORIGIN=CLUSTER, check and restore read the backups of that cluster, for a clone.
# Ends with 0 when it is done, with 2 after a wrong command, and else with 1: then the last line of
# the errors says why. Answers are one line of JSON. Notes and logs are beside the data directory.
set -u
export LC_ALL=C PGTZ=UTC PGDATA="${PGDATA:-@PGDATA@}"
export PGUSER="${PGUSER:-postgres}" PGDATABASE=postgres PATH="$PATH:/usr/local/bin"
case $PGDATA in
    /*) ;;
    # Postgres runs its commands in that folder.
    *) [ -e PG_VERSION ] && PGDATA=$PWD || PGDATA=$PWD/$PGDATA ;;
esac
here=$(cd "${0%/*}" && pwd)
notes=${PGDATA%/*}/backup
log=$notes-${1:-}.log
no_room="There is no room left on the disk."
place=
[ -d "${PGDATA%/*}" ] || mkdir -p "${PGDATA%/*}"

# Unlike `echo`, leaves backslashes alone.
say() { printf '%s\n' "$*"; }

now() { date -u +%Y-%m-%dT%H:%M:%SZ; }

fail() { # KIND SENTENCE
    problem=$1 error=$2
    say "why: $1 $2" >>"$log"
    say "$2" >&2
    exit "${status:-1}"
}

setting() { (. "$here/store.env" && eval "say \"\${$1:-}\""); } # NAME

# How many buffers of this size fit into a tenth of the memory that this container has. With WAL-G's own numbers
# they take a gigabyte, and the kernel may end Postgres for it.
buffers() { # MIB MOST
    read -r _ memory _ </proc/meminfo
    for most in $(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null); do
        [ "$most" = max ] || memory=$((most >> 10 < memory ? most >> 10 : memory))
    done
    count=$((memory / 10240 / $1))
    say $((count < 1 ? 1 : count < $2 ? count : $2))
}

# Asks WAL-G about `place`. Secrets are in its environment alone. With 0 seconds there is no limit.
walg() { # SECONDS ARGUMENT…
    (
        seconds=$1
        shift
        set -a
        . "$here/store.env"
        [ -z "${BACKUP_ORIGIN:-}" ] || WALG_S3_PREFIX=${WALG_S3_PREFIX%/*}/$BACKUP_ORIGIN
        WALG_S3_PREFIX=$WALG_S3_PREFIX${place:+/$place}
        case $1 in
            wal-push) : "${WALG_UPLOAD_CONCURRENCY:=$(buffers 40 16)}" ;;
            *-fetch) : "${WALG_DOWNLOAD_CONCURRENCY:=$(buffers 40 10)}" ;;
            backup-push)
                # About three parts are on their way, and each has a buffer for each line.
                lines=$(nproc) WALG_S3_MAX_PART_SIZE=8388608
                WALG_UPLOAD_CONCURRENCY=$(buffers 32 $((lines < 10 ? lines : 10)))
                [ -z "${LINE_LIMIT:-}" ] || WALG_NETWORK_RATE_LIMIT=$LINE_LIMIT
                [ -z "${DISK_LIMIT:-}" ] || WALG_DISK_RATE_LIMIT=$DISK_LIMIT
                [ -z "${is_delta:-}" ] || WALG_DELTA_MAX_STEPS=$DELTAS ;;
        esac
        WALG_UPLOAD_WAL_METADATA=INDIVIDUAL
        # Else it tries for an hour to read what is damaged, which only a restore has to do.
        [ "$1 ${is_proof:-}" = "backup-fetch " ] || WALG_DOWNLOAD_FILE_RETRIES=0
        # Else newer versions delete what the bucket keeps of deleted objects.
        S3_ENABLE_VERSIONING=disabled
        WALG_S3_MAX_RETRIES=$((seconds ? 4 : 10))
        # PostgreSQL 13 and 14 wait for the archive at the end of a backup.
        WALG_STOP_BACKUP_TIMEOUT=10m
        WALG_PG_WAL_SIZE=$(log_file_size)
        if [ "${ENCRYPTION_KEY:-}" ]; then
            WALG_LIBSODIUM_KEY=$(printf %s "$ENCRYPTION_KEY" | sha256sum)
            WALG_LIBSODIUM_KEY=${WALG_LIBSODIUM_KEY%% *}
            WALG_LIBSODIUM_KEY_TRANSFORM=hex
        fi
        unset ENCRYPTION_KEY
        exec nice -n "${niceness:-0}" timeout --foreground "$seconds" wal-g "$@"
    ) 2>"$log"
    code=$?
    [ $code != 124 ] || say "why: slow The store does not answer in time." >>"$log"
    return $code
}

# Does it for one store after the other. Where several fail, the first one says why.
everywhere() { # COMMAND…
    stores=$(. "$here/store.env" && say "${STORES:-1}") failed='' STORE=0
    [ "${stores:-0}" -gt 0 ] || fail settings "$here/store.env cannot be read."
    while [ "$STORE" -lt "$stores" ]; do
        STORE=$((STORE + 1))
        ("$@") && continue
        [ "$stores" = 1 ] || {
            say "why: $(why | sed "s/ / Store $STORE: /")" >"$log.new" && mv "$log.new" "$log"
        }
        [ "$failed" ] || { failed=$STORE && cp "$log" "$log.first"; }
    done
    STORE=1
    [ -z "$failed" ] || { mv "$log.first" "$log" && return 1; }
}

# Why that failed: a word for programs, and a sentence.
why() {
    sed -n 's/^why: //p' "$log" | tail -n 1 | grep . && return
    # What went well at another try is no reason.
    errors=$(awk '/^[A-Z]+: / { skip = /^(INFO|WARNING)/ } !skip' "$log")
    # WAL-G sends the lock with each upload, which takes a permission of its own.
    if say "$errors" | grep -q 'failed to upload.*AccessDenied' && [ "$(setting S3_RETENTION_PERIOD)" ]; then
        say "denied The store refuses the key: with s3.lock, uploads need s3:PutObject and s3:PutObjectRetention."
        return
    fi
    while IFS=';' read -r kind text sentence; do
        ! say "$errors" | grep -qE "$text" || { say "$kind $sentence"; return; }
    done <<'TABLE'
room;[Nn]o space left;There is no room left on the disk.
denied;SignatureDoesNotMatch|InvalidAccessKey|AccessDenied|Forbidden;The store refuses the key.
denied;NoCredentialProviders;The server has no role that a container can use.
denied;[Mm]issing Object ?Lock;The bucket has no object lock.
denied;NoSuchBucket;The bucket does not exist.
denied;AuthorizationHeaderMalformed|BucketRegionError;The bucket is in another region.
denied;x509;The certificate of the store is not trusted.
denied;RequestTimeTooSkewed;The clocks of the store and of this server differ.
down;RequestError|dial tcp|connection re|i/o timeout|status code: 5;The store cannot be reached.
damaged;Extraction error;The backup is damaged: a part of it cannot be read.
TABLE
    said=$(say "$errors" | sed -n "/status code: /{x;s/.*': /The store says: /p;};h" | tail -n 1)
    [ "$said" ] || said=$(sed -n 's/^ERROR: [^ ]* [^ ]* //p' "$log" | tail -n 1)
    say "other ${said:-WAL-G failed. Its messages are in $log.}"
}

give_up() {
    reason=$(why)
    fail "${reason%% *}" "${reason#* }"
}

quote() { # TEXT - as JSON, null where there is none
    [ "$1" ] || { echo null; return; }
    printf '"%s"\n' "$(printf %s "$1" | tr '\n\t' '  ' | sed 's/[\\"]/\\&/g')"
}

# Each data has a place of its own in the store, so that no cluster writes over another's archive.
own_place() {
    own=$(cat "$PGDATA/backup_place" 2>/dev/null || od -An -N8 -tu8 "$PGDATA/global/pg_control")
    say $own
}

programs() { PATH=/usr/lib/postgresql/$(cat "$PGDATA/PG_VERSION")/bin:$PATH; }

# In MiB. WAL-G refuses a server whose files have another size than it knows.
log_file_size() {
    [ -e "$PGDATA/global/pg_control" ] && programs &&
        say $(($(pg_controldata "$PGDATA" | sed -n 's/^Bytes per WAL segment: *//p') >> 20))
}

# The name of the WAL segment that contains a position, without its timeline.
segment_of() { # LSN
    printf %08X%08X "0x${1%/*}" $((0x${1#*/} / ($(log_file_size) << 20)))
}

# The server on this data says in a file how it is reached.
connect() {
    { read -r _ && read -r _ && read -r _ && read -r PGPORT && read -r PGHOST; } \
        2>/dev/null <"$PGDATA/postmaster.pid" || return
    export PGPORT PGHOST
    programs
}

sql() { # STATEMENTS [TEXT] - where they say :'text' it is that text
    # Never a function that somebody else made.
    printf '%s;\n' "$1" | PGOPTIONS=--search_path=pg_catalog \
        psql -XAtqw -v ON_ERROR_STOP=1 -v "text=${2:-}" 2>"$notes-sql.log"
}

leads() {
    connect && answer=$(sql "select pg_is_in_recovery()") ||
        fail postgres "Postgres does not answer."
    [ "$answer" = f ]
}

# The list of WAL-G is empty also where the store fails. Names go on into other commands, and whoever can write
# to the store chooses them.
backup_list() { # SECONDS [--json]
    found=$(walg "$1" st ls basebackups_005/) || return
    case $found in *_backup_stop_sentinel.json*) ;; *) return 0 ;; esac
    found=$(walg "$1" backup-list --detail ${2:-}) || return
    stranger=$(say "$found" | grep -oE '^base_[^ ]*|"backup_name":"[^"]*' | sed 's/.*:"//' |
        grep -vxE 'base_[0-9A-F]{24}(_D_[0-9A-F]{24})?' | head -n 1)
    if [ "$stranger" ]; then
        say "why: stranger The store has a backup called $stranger, which is no name of WAL-G's: remove it." \
            >>"$log"
    elif [ "$found" ]; then
        say "$found" && return
    else
        say "why: down The store does not list its backups." >>"$log"
    fi
    return 1
}

# Lines of END PLACE NAME, oldest first.
backups() { # PLACES
    lines=
    for place in $1; do
        found=$(backup_list 60) || return
        lines="$lines
$(say "$found" | awk -v place="$place" '/^base_/ { print $6, place, $1 }')"
    done
    say "$lines" | sed '/^$/d' | sort
}

# The files of the log that Postgres knows to be in the store, oldest first, and when each arrived.
log_files() {
    # A quiet database leaves half a million objects in three months. A page has a thousand.
    found=$(walg 1800 st ls wal_005/) || return
    say "$found" | sort_log
}

sort_log() {
    # In a bucket that keeps versions, these follow the name.
    awk '{ name = $7 }
        sub(/\.json$/, "", name) && name !~ /[^0-9A-F]/ { print name, $3, $4 }' | sort
}

# WAL-G sends several files at once. So a file is lost only if later ones arrived before this time.
settled() { date -u -d '3 minutes ago' '+%F %T'; }

send() { # PATH
    walg 120 wal-push "$1" || { [ $code != 124 ] || touch "$notes-slow"; give_up; }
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
            export WALG_UPLOAD_CONCURRENCY=1
            walg 10 wal-push "$1" || silent
            : >"$notes-crash"
            return ;;
        # Nor does it stop, or start again after a crash, before one that began earlier ends. So a store that
        # needed too long is asked first whether it is there.
        *) [ -z "$(find "$notes-slow" -mmin -60 2>/dev/null)" ] || limit=30 ;;
    esac
    [ -z "$limit" ] || walg "$limit" st ls basebackups_005/ >/dev/null || silent
    case $1 in *.history)
        for file in $(unsent "$1"); do
            [ -e "${1%/*}/archive_status/$file.ready" ] || send "${1%/*}/$file"
        done ;;
    esac
    send "$1"
}

# Whoever found the store silent spares the next ones that wait.
is_heard() {
    [ -z "$(find "$notes-silent$STORE" -mmin -2 2>/dev/null)" ] ||
        fail slow "The store does not answer in time."
}

silent() {
    [ $code != 124 ] || touch "$notes-silent$STORE"
    give_up
}

# Leaders that died may not have sent all they wrote. Their successor, which begins with a history, has
# those files too, but Postgres takes them for sent. And Patroni clears all marks after a crash. Where the
# store cannot be listed in time, these are all files from before the history.
unsent() { # PATH
    end=$(segment_of "$(awk 'NF { end = $2 } END { print end }' "$1")")
    { walg 120 st ls wal_005/; ls "${1%/*}"; } | awk -v end="$end" -v own="${1##*/}" '
        NF > 1 { known[$7] }
        NF > 1 || $1 == own { next }
        /^[0-9A-F]+$/ && substr($1, 9) < end && !($1 ".json" in known)
        /\.history$/ && !($1 ".lz4" in known)'
}

fetch() { # NAME PATH
    place=${BACKUP_PLACE:-$(own_place)}
    if [ -e "$PGDATA/recovery.signal" ]; then
        recover_file "$@"
    elif [ "${2##*/}" = "$1" ]; then
        # pg_rewind takes a refusal for its end, and stumbles over files that WAL-G fetches ahead.
        export WALG_DOWNLOAD_CONCURRENCY=1
        insist 600 download "$@" || exit 1
    elif is_abandoned "$1"; then
        say "Not fetching $1, because a failover ended its timeline at $branch." >&2
        exit 1
    elif is_nowhere "$1" || [ "$(find "$notes-down" -mmin -1 2>/dev/null)" ]; then
        exit 1
    else
        # A standby has its leader to ask. It must start and take over also while the store is down, so it
        # leaves a store that failed alone for a minute.
        walg 10 wal-fetch "$@" && return
        case "$code $1" in
            "74 "*.history) say "$1" >"$notes-next" ;;
            "74 "*) ;;
            *) touch "$notes-down" ;;
        esac
        exit 1
    fi
}

# Whether this segment belongs to a timeline that the replica leaves in or before that segment.
#
# A leader that is cut off from the other servers may keep archiving its timeline after the failover. Until the new
# timeline's segment is archived, PostgreSQL asks for the old timeline's instead, and would replay past the branch
# point. Patroni does not rewind a replica that diverges so late.
is_abandoned() { # NAME
    case $1 in *.*) return 1 ;; esac
    for newest in "$PGDATA"/pg_wal/*.history; do :; done
    [ -e "$newest" ] || return
    timeline=$((0x${1%????????????????}))
    # After PITR to a point before a promotion, a later line of the history has the earlier position.
    branch=$(awk -v timeline=$timeline '$1 == timeline { found = 1 } found && $1 ~ /^[0-9]+$/ { print $2 }' "$newest" |
        while read -r position; do say "$((0x${position%/*} << 32 | 0x${position#*/})) $position"; done |
        sort -n | sed -n '1s/.* //p')
    [ "$branch" ] && first=$(segment_of "$branch") && [ ! "${1#????????}" \< "$first" ] || return
    # A replica that is already past the branch point ignores that history, and stays on its timeline.
    programs
    replayed=$(pg_controldata "$PGDATA" | awk -v timeline=$timeline '
        /^Minimum recovery ending location/ { location = $NF }
        /^Min recovery ending loc.s timeline/ { print $NF == timeline ? location : "0/0" }')
    [ "$replayed" ] &&
        [ $((0x${replayed%/*} << 32 | 0x${replayed#*/})) -le $((0x${branch%/*} << 32 | 0x${branch#*/})) ]
}

# A promotion waits for each answer, so this one comes without the store where that cannot have the file. It
# says no where it is not sure.
is_nowhere() { # NAME
    case $1 in
        # The first timeline has none, and of its own ones Postgres needs no copy.
        00000001.history) return 0 ;;
        *.history)
            [ ! -e "$PGDATA/pg_wal/$1" ] || return 0
            # The store did not have it when it was asked last.
            grep -qsx "$1" "$notes-next" && [ "$(find "$notes-next" -mmin -5)" ] || return ;;
    esac
    # A leader that ends well leaves one record in a new file of the log. Where that came moments ago, nobody
    # has written more since.
    programs
    last='' records=''
    for last in $(find "$PGDATA/pg_wal/" -maxdepth 1 -name '????????????????????????' \
        -newermt '20 seconds ago' | sort -r); do
        records=$(pg_waldump -n 2 "$last" 2>/dev/null)
        # Some are there for later.
        [ -z "$records" ] || break
    done
    last=${last##*/}
    case $1 in
        *.history) ;;
        "${last%????????????????}"*) [ ! "$1" \< "$last" ] || return ;;
        *) return 1 ;;
    esac
    case $records in
        *"
"*) false ;;
        *CHECKPOINT_SHUTDOWN*) ;;
        *) false ;;
    esac
}

# On a standby: asks for the history that a promotion will look for first.
ask_ahead() {
    # Somebody may look every few seconds.
    [ -z "$(find "$notes-next" "$notes-down" -newermt '30 seconds ago' 2>/dev/null)" ] || return
    log=$notes-next.log place=$(own_place)
    name=$(sql "select lpad(upper(to_hex(received_tli + 1)), 8, '0') || '.history'
        from pg_stat_wal_receiver")
    [ "$name" ] || return
    rm -f "$notes-next.new"
    walg 10 wal-fetch "$name" "$notes-next.new"
    case $code in
        74) say "$name" >"$notes-next" ;;
        0) rm -f "$notes-next" "$notes-next.new" ;;
        # Postgres asks for itself when it needs a file.
        *) : >"$notes-next" ;;
    esac
}

download() { # NAME PATH
    # What was cut off leaves a part of the file, which WAL-G does not replace.
    rm -f "$2"
    walg 600 wal-fetch "$@"
}

# Tries again for so long, unless that cannot help. Ends with 74 where the store lacks the file.
insist() { # SECONDS COMMAND…
    end=$(($(date +%s) + $1)) tries=0
    shift
    until "$@"; do
        [ $? != 74 ] || return 74
        tries=$((tries + 1))
        case $(why) in
            down* | slow*) [ "$(date +%s)" -lt "$end" ] || give_up ;;
            # A connection that breaks may look like broken data.
            damaged* | other*) [ $tries -lt 5 ] || give_up ;;
            *) give_up ;;
        esac
        sleep $((tries < 30 ? tries : 30))
    done
}

# A recovery must not take what goes wrong for the end of the log. This status stops it.
recover_file() { # NAME PATH
    status=200
    until insist 3600 download "$@"; do
        case $1 in *.history) exit 1 ;; esac
        [ -z "${LOG_END:-}" ] || [ ! "${1#????????}" \> "${LOG_END#????????}" ] || exit 1
        files=$(insist 3600 log_files) || exit $status
        # After a failover the log goes on in another timeline.
        later=$(say "$files" | awk -v timeline="${1%????????????????}" -v number="${1#????????}" '
            substr($1, 1, 8) >= timeline && substr($1, 9) >= number { print $2, $3 }' | sort)
        [ "$later" ] || exit 1
        [ "${later%%
*}" \> "$(settled)" ] || fail missing "The store has lost $1, a WAL file."
        sleep 2
    done
}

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

flush() {
    leads || fail replica "Only the leader can do that."
    needs_log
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

# The newest whole backup from before that time stays: from it one can go to all times since. A restore from the
# oldest one may take a day.
delete_old() {
    since=$(. "$here/store.env" && date -u -d "$((KEEP_DAYS + 1)) days ago" +%Y-%m-%dT%H:%M:%SZ)
    all=$(backups "$place") || return
    oldest=$(say "$all" | awk -v since="$since" '$1 < since && $3 !~ /_D_/ { name = $3 } END { print name }')
    [ "$oldest" ] || return 0
    walg 0 delete before FIND_FULL "$oldest" --confirm || return
    # WAL-G does not hear that a store refused to delete single objects.
    all=$(backups "$place") || return
    [ "$(say "$all" | sed -n '1s/.* //p')" = "$oldest" ] ||
        { say "why: denied The store keeps what is to be deleted." >>"$log" && return 1; }
}

# Changes are told by places in the log. So they build only on this member's own last backup, in this timeline
# and with these settings.
has_base() {
    [ "$(setting DELTAS)" ] && [ "$notes-base$STORE" -nt "$here/store.env" ] || return
    # A replica's last checkpoint can be on an earlier timeline.
    timeline=$(sql "select lpad(upper(to_hex(greatest(timeline_id, (select received_tli from pg_stat_wal_receiver)))), 8, '0')
        from pg_control_checkpoint()")
    backups "$place" | tail -n 1 | grep -q " $(grep "^base_$timeline" "$notes-base$STORE")\$"
}

push_data() { # [cron]
    # What a person asks for is whole: it may be to replace a damaged one.
    [ "${1:-}" != cron ] || ! has_base || is_delta=1
    niceness=5
    walg 0 backup-push "$PGDATA" || give_up
    sed -n 's/.*Wrote backup with name \([^ ]*\).*/\1/p' "$log" | tee "$notes-base$STORE" 2>/dev/null || :
}

# The replica that makes the backups of the schedule, if one is to: the first that streams from the leader, could
# lead, and is at most a gigabyte behind.
chosen() {
    [ "$(setting BY_REPLICA)" ] || return 0
    timeout 60 patronictl -c "$HOME/postgres.yml" list -f tsv 2>/dev/null |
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
        (backup) >/dev/null 2>"$notes-begin.log"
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
    if [ "${1:-}" = begin ]; then
        # One that is being made will do.
        flock -ns "$notes.lock" true || return 0
        begin
        return
    fi
    leads && own='' || own=$(uname -n)
    if [ "${1:-}" = cron ]; then
        # All members have the same schedule.
        [ "$(chosen)" = "$own" ] || return 0
    elif [ "$own" ] && [ -z "$(setting BY_REPLICA)" ]; then
        fail replica "Another member leads."
    fi
    is_replica=$own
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
    error=
    say "{\"name\":\"$name\"}"
}

look() {
    [ -e "$PGDATA/global/pg_control" ] || fail postgres "There is no data here yet."
    log=$notes-push.log failed=
    [ ! -s "$log" ] || failed=$(why)
    state='{"leads":false,"archives":null,"archiver":null}' store=
    ! connect || state=$(sql "select json_build_object('leads', not pg_is_in_recovery(),
        'mode', current_setting('archive_mode'),
        'archives', strpos(current_setting('archive_command'), '$here/${0##*/} push ') = 1,
        'archiver', json_build_object('lastArchived', max(last_archived_time),
            'lastFailed', max(last_failed_time), 'failedCount', max(failed_count),
            'waiting', count(name), 'oldestWaiting', min(modification),
            'lastError', nullif(:'text', '')))
        from pg_stat_archiver left join pg_ls_archive_statusdir() on name like '%.ready'" \
        "${failed#* }") || state='{"leads":null,"archives":null,"archiver":null}'
    case $state in '{"leads" : true'*)
        # That may take long, so it goes on behind this answer. A failure counts for a minute.
        grep -qx ok "$notes-store" 2>/dev/null && age=4 || age=1
        has_answer "$age" || {
            (ask) </dev/null >/dev/null 2>&1 &
            for _ in $(seq 20); do has_answer 1 && break || sleep 0.2; done
        }
        # Until there is another one, the last answer counts: who looks once an hour has no newer one.
        # Only a full disk leaves an empty one.
        ! has_answer || { store=$(cat "$notes-store") && store=${store:-$no_room}; } ;;
        '{"leads" : false'*) (ask_ahead) </dev/null >/dev/null 2>&1 & ;;
    esac
    # Without an answer it may be older. After a day, whoever led meanwhile has made another backup.
    list=$([ "$store" = ok ] || set -- -mmin -1440
        find "$notes-list" -newer "$here/store.env" "$@" -exec cat {} + 2>/dev/null)
    request=$(cat "$PGDATA/backup_request" 2>/dev/null)
    [ -z "$(setting BY_REPLICA)" ] || state="${state%\}},\"byReplica\":true}"
    say "${state%\}},\"place\":$(quote "$(own_place)"),\"request\":$(quote "$request"),\"store\":$(
        quote "$store"),${list:-\"backups\":[],\"gap\":null},\"begun\":$(
        quote "$(under_way)"),\"lastRun\":$(cat "$notes.json" 2>/dev/null || echo null)}"
}

# The settings may name another store since, or another member may have led.
has_answer() { # [MINUTES]
    [ "$(find "$notes-store" -newer "$here/store.env" ${1:+-mmin "-$1"} 2>/dev/null)" ] &&
        [ -z "$(find "$PGDATA/pg_wal/" -name '*.history' -newer "$notes-store" 2>/dev/null)" ]
}

forget() { rm -f "$notes-store" "$notes-store.new" "$notes-gap"; }

case "${1:-} $#" in
    "push 2" | "fetch 3" | "backup "[12] | "flush 1" | "forget 1" | "probe 1") ;;
    "look 1" | "list 1" | "prove "[12] | "check "[23] | "restore "[23] | "serve "[23])
        . "$here/restore" ;;
    *)
        sed -n '5,16s/^# *//p' "$0" >&2
        exit 2
        ;;
esac
"$@"

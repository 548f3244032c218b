#!/bin/sh
# shellcheck disable=SC1091,SC2013,SC2015,SC2034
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
#   check TIME|latest [DATA [BACKUP]]     whether the store has what that takes
#   restore TIME|latest [DATA [BACKUP]]   into an empty data directory
#   serve TIME|latest [DATA [BACKUP]]     the same, and then runs Postgres on port 5432
#   prove [DATA]                   restores the newest backup, and checks what comes out
#
# DATA is a system's number, for its data and what was restored from it, or =PLACE for one place.
# BACKUP names the backup to start from, instead of the newest one that reaches the target.
# The commands check_origin, clone and expire_earlier_data are for clones: see restore_clone.sh.
# `seed DATA` gives a standby site its first copy.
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
session_options='--role=none --default_transaction_read_only=off'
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
        eval "${ORIGIN_SETTINGS:-}"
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
    say "${own##* }"
}

programs() { PATH=/usr/lib/postgresql/$(cat "$PGDATA/PG_VERSION")/bin:$PATH; }

# In MiB. WAL-G refuses a server whose files have another size than it knows.
log_file_size() {
    [ -e "$PGDATA/global/pg_control" ] && programs &&
        say $(($(pg_controldata "$PGDATA" | sed -n 's/^Bytes per WAL segment: *//p') >> 20))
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
    printf '%s;\n' "$1" | PGOPTIONS="--search_path=pg_catalog $session_options" \
        psql -XAtqw -v ON_ERROR_STOP=1 -v "text=${2:-}" 2>"$notes-sql.log"
}

leads() {
    connect && answer=$(sql "select pg_is_in_recovery()") ||
        fail postgres "Postgres does not answer."
    [ "$answer" = f ]
}

# Asks backup_catalog.py, which decides what belongs to the history of `place`. After a failure, `why` has the reason.
catalog() { # COMMAND ARGUMENT…
    BACKUP_PLACE=$place BACKUP_LOG=$log BACKUP_NOTES=$notes STORE=${STORE:-1} \
        python3 -BEsS "$here/backup_catalog.py" "$@"
    code=$?
    return $code
}

# On a leader: its timeline, as in the names of WAL segments.
own_timeline() { sql "select left(pg_walfile_name(pg_current_wal_lsn()), 8)"; }

members() { timeout "$1" patronictl -c "${HOME:-}/postgres.yml" list -f tsv 2>/dev/null; } # SECONDS

# Prints `leader` or `deposed` if etcd says that this member or another one holds the leader lock.
role() {
    members 20 | awk -F '\t' -v own="$(uname -n)" '
        $2 == own { is_listed = 1 }
        $4 ~ /Leader/ { leader = $2 }
        END { if (is_listed && leader != "") print leader == own ? "leader" : "deposed" }'
}

# Matriarch appends the files archive_*.sh and a call of this function.
main() {
    case "${1:-} $#" in
        "push 2" | "fetch 3" | "backup "[12] | "flush 1" | "forget 1" | "probe 1") ;;
        "look 1" | "list 1" | "prove "[12] | "check "[234] | "restore "[234] | "serve "[234] | \
            "check_origin "[234] | "clone "[234] | "expire_earlier_data 1" | "seed 2")
            . "$here/restore" ;;
        # For backup_catalog.py.
        "walg "*) place=$BACKUP_PLACE log=$BACKUP_LOG ;;
        *)
            sed -n '6,17s/^# *//p' "$0" >&2
            exit 2
            ;;
    esac
    "$@"
}

forget() { rm -f "$notes-store" "$notes-store.new" "$notes-gap"; }

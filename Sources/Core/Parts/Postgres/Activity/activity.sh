# shellcheck shell=sh disable=SC2015,SC2154
# Reports what a member's PostgreSQL is doing. Runs in the member's container, after activity_log.sh.
#
# The first line is JSON, `full`, `busy`, `hung login`, `hung wal`, or empty if PostgreSQL will not answer. Every other
# line begins with a word that says what it is about, or with the time of a log record.
#
# Parameters: `programs`, the directory of PostgreSQL's versions; `activity_sql`; `database_sql` and `login_sql`, which
# may be empty; `login_limits`, the seconds for each attempt at the logins; `on_standby`, or `false` to try them only on
# a primary; `in_all_databases`, or `false` to run `database_sql` only where there are unlogged relations;
# `fence_program`.

query() { # SECONDS [ARGUMENT…]
    seconds=$1
    shift
    timeout "$seconds" psql -X -q -w -A -t -U postgres "$@"
}

# Sets `status` and `said`, which has psql's errors and the results that are meant for this script.
report_activity() {
    said=$({ printf %s "$activity_sql" | query 6 -d postgres -v ON_ERROR_STOP=1 2>&1 >&3; } 4>&1)
    status=$?
    # A refused login is permanent. Every other failure to connect, such as a lack of memory, can pass.
    case $status:$said in
        0:*) ;;
        2:*"timeout expired"* | 2:*"failed: Resource temporarily unavailable"*) echo hung login ;;
        2:*"does not exist"* | 2:*authentication* | 2:*password* | 2:*pg_hba* | 2:*"not permitted"* | 2:*"No such file"*)
            echo ;;
        2:*"too many clients"* | 2:*"connection slots"*) echo full ;;
        2:*"database system is"* | 2:*"Connection refused"* | 2:*"closed the connection"*) echo busy ;;
        2:*" failed: "*) printf 'busy\nunreachable %s\n' "$(printf '%s\n' "${said#*" failed: "}" | head -n 1)" ;;
        2:* | 124:* | *"statement timeout"*) echo busy ;;
        *) echo ;;
    esac
    # A server with damaged data may exit before it has a log.
    [ $status != 2 ] || pg_controldata "$PGDATA" 2>&1 |
        sed -nE 's/^(pg_controldata: [a-z]+|WARNING): /damaged /p' | head -n 1
}

# Prints `corrupt SECONDS DATABASE` until the data is replaced or passes a check. See CorruptionNote.swift.
report_corruption() {
    note=${PGDATA%/*}/corruption- at=
    for file in "$note"*; do :; done
    case $said$file in *"corrupt "* | *[0-9d]) ;; *) return ;; esac
    note=$note$(stat -c %i.%W "$PGDATA") checked=0
    read -r checked <"$note.checked"
    read -r at database <"$note"
    case $said in *"corrupt "*)
        found=${said#*"corrupt "} found=${found%%;*}
        [ "${found%% *}" -le "${at:-0}" ] || {
            at=${found%% *} database=${found#* }
            rm -f "$note"
            (set -C; echo "$found" >"$note")
        } ;;
    esac
    ! [ "$at" -ge "$checked" ] || echo "corrupt $(($(date +%s) - at)) $database"
}

# pg_file_settings has the same error for an invalid value as for one that waits for a restart. So PostgreSQL reads its
# files as it does at startup, which changes nothing.
report_configuration() {
    case $said in
        *"unapplied setting;"*)
            timeout 2 postgres -C port -c lc_messages=C -c log_min_messages=log 2>&1 | awk '
                sub(/.*LOG:  /, "") { reason = $0 }
                sub(/.*FATAL:  /, "") { print "invalid " (reason ? reason : $0) }' ;;
    esac
}

# Prints `rejected NUMBER MESSAGE` for the first declared database in which PostgreSQL fails to start a session. Rules
# for this login, a lack of connections, a shutdown and a timeout say nothing about the database, and give
# `untried NUMBER`. The number is missing if the checks ended before the first login.
report_logins() {
    [ "$status" = 0 ] || { echo 'untried '; return; }
    [ -n "$login_sql" ] && { $on_standby || [ ! -e "$PGDATA/standby.signal" ]; } || return
    # The second attempt finds out whether the first one is waiting for a lock.
    for limit in $login_limits; do
        said=$(printf '%s\\echo entered all\n' "$login_sql" | query "$limit" -d postgres -v ON_ERROR_STOP=1 2>&1)
        case $?:$said in 124:* | *"timeout expired"*) ;; *) break ;; esac
    done
    printf '%s\n' "$said" | awk '
        /^entering [0-9]+$/ { number = $2 }
        /^entered all$/ { is_settled = 1 }
        /authentication|pg_hba|too many|connection slots|database system is|terminating connection/ { next }
        number != "" && sub(/.*(FATAL|PANIC):  /, "") { print "rejected", number, $0; is_settled = 1; exit }
        END { if (!is_settled) print "untried", number }'
}

describe_certificate() { # PATH
    cd "$PGDATA" || return
    # Finding Spilo's name takes a tenth of the time that x509 takes.
    openssl asn1parse -in "$1" | grep -o spilo.example.org && return
    # After a failed reload, PostgreSQL still serves the certificate that it loaded before.
    # shellcheck disable=SC3013
    [ "$1" -nt postmaster.opts ] &&
        timeout 2 openssl s_client -starttls postgres -connect "127.0.0.1:$(sed -n 4p postmaster.pid)" </dev/null |
        openssl x509 -noout -subject -enddate -checkend 2592000 | grep . && return
    openssl x509 -noout -subject -enddate -checkend 2592000 -in "$1"
}

# `none` also stands for Spilo's self-signed certificate, which no client can verify.
report_certificate() {
    case $status:$said in
        0:*"certificate "*) said=$(describe_certificate "${said##*"certificate "}") ;;
        0:*) said=spilo.example.org ;;
        *) said= ;;
    esac
    case $said in
        *spilo.example.org*) echo "certificate none" ;;
        *notAfter=*) printf '%s\n' "$said" | sed -n 's/^notAfter=/certificate &/p; s/.*will expire.*/certificate due/p' ;;
        *) echo "certificate unknown" ;;
    esac
}

# The program that this container has mounted, which stays the same when the server's file is replaced.
report_fence() {
    [ ! -f "$fence_program" ] || echo "fence $(grep -avE '^[[:blank:]]*(#|$)' "$fence_program" | sha256sum)"
}

# Prints `unread` for each database that is left out. An empty line stands for a name that does not fit into one.
report_databases() {
    PGOPTIONS="$PGOPTIONS -c statement_timeout=3s"
    {
        # Each unlogged relation has a file whose name ends in _init.
        query 4 -d postgres -c "WITH spaces(path) AS (SELECT 'base' UNION ALL SELECT concat('pg_tblspc/', space, '/', version)
                FROM pg_ls_dir('pg_tblspc') AS space, pg_ls_dir('pg_tblspc/' || space) AS version
                WHERE starts_with(version, concat('PG_', current_setting('server_version_num')::int / 10000, '_')))
            SELECT CASE WHEN datname !~ '[[:cntrl:]]' THEN datname END FROM pg_database
            WHERE datallowconn AND datconnlimit <> -2 AND NOT pg_is_in_recovery() AND ($in_all_databases OR EXISTS (
                SELECT FROM spaces, pg_ls_dir(path || '/' || oid, true, false) AS file WHERE right(file, 5) = '_init'))
            ORDER BY datname" ||
            [ "$status" != 0 ] || echo
    } | while IFS= read -r PGDATABASE; do
        export PGDATABASE
        [ "$(date +%s)" -lt "$((now + 8))" ] || { echo unread; break; }
        [ -n "$PGDATABASE" ] && printf %s "$database_sql" | query 3 -v ON_ERROR_STOP=1 || echo unread
    done
}

report_server() {
    pid='' start='' state='' booted=$(container_start)
    { read -r pid; read -r _; read -r start; read -r _; read -r _; read -r _; read -r _; read -r state; } <"$PGDATA/postmaster.pid"
    case $start in *[!0-9]*) start= ;; esac
    # The file outlives a crash, and in a new container another process can have its ID. In single-user mode, the ID is
    # negative.
    [ -d "/proc/${pid#-}" ] && { [ "$start" -ge "$booted" ] || grep -q '^post' "/proc/${pid#-}/comm"; } || start='' state=''
    case $state in stopping*)
        grep -aohE '^postgres: .*archiver archiving [0-9A-F]+' /proc/[0-9]*/cmdline | sed 's/.* /stopping /' ;;
    esac
    now=$(date +%s)
    [ -z "$database_sql" ] || [ "$status" = 2 ] || report_databases
    [ -z "$start" ] || echo "up $((now - start))"
    report_log
}

exec 3>&1 2>/dev/null
# Without its own time limit, a query continues after psql was terminated.
prepare_session '-c statement_timeout=5s'
export PGCONNECT_TIMEOUT=5
report_activity
# The logins would count as clients in the activity. They run during the other readings, and their line comes last.
report_logins | {
    { report_corruption; report_configuration; report_certificate; report_fence; report_server; } </dev/null
    cat
}
exit 0

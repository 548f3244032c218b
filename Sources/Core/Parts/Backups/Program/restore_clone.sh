# shellcheck shell=sh disable=SC2015,SC2034,SC2089,SC2090,SC2154,SC3012
# The part of `restore` that makes a clone from the backups of another cluster, its origin.
#
# Standard input has shell assignments (CloneOrigin.swift). The origin's credentials are never written to a file.

read_origin() {
    eval "$(cat)"
    [ "${ORIGIN_SETTINGS:-}" ] || fail settings "The settings of the origin did not arrive."
    if [ "$origin_ca" ]; then
        say "$origin_ca" >"$notes-origin-ca.pem"
        ORIGIN_SETTINGS="${ORIGIN_SETTINGS}WALG_S3_CA_CERT_FILE='$notes-origin-ca.pem'"
    fi
    export ORIGIN_SETTINGS
}

check_origin() { # TIME|latest [DATA [BACKUP]]
    read_origin
    check "$@"
}

# The data gets its usual name last, so that no member can start on it before every step has succeeded.
clone() { # TIME|latest [DATA [BACKUP]]
    read_origin
    [ -z "$(ls -A "$PGDATA" 2>/dev/null)" ] || fail target "The data directory is not empty."
    finished=$PGDATA PGDATA=$PGDATA.clone
    exec 6<"${PGDATA%/*}"
    flock -w 5 6 || fail busy "Another restore is under way here."
    trap discard_clone EXIT
    trap 'exit 1' HUP INT TERM
    rm -rf "$PGDATA"
    recover "$@"

    # The data's own functions run from here on, so the server must no longer have the origin's credentials.
    stop_postgres
    unset ORIGIN_SETTINGS
    sed -i -E '/^(vacuum_defer_cleanup_age|primary_conninfo)/d' "$PGDATA"/postgresql*.conf*
    session_options="$session_options --statement_timeout=0 --lock_timeout=0 --idle_in_transaction_session_timeout=0"
    start_clone 'autovacuum=off -c fsync=off -c wal_level=minimal -c max_wal_senders=0'
    open_databases
    remove_origin_access
    [ -z "$truncation$mask" ] || mask_rows
    close_databases
    stop_postgres
    remove_leftovers

    # This start also records the usual wal_level, without which Patroni could not start the data as a standby.
    start_clone ''
    set_logins
    set_passwords
    stop_postgres
    say "${MASKING:-}" >"$notes-masking"
    sync -f "$PGDATA" && mv -T "$PGDATA" "$finished" && sync "${PGDATA%/*}" ||
        fail room "The clone cannot be moved into place."
    report
}

# Each refresh archives to a new place. An earlier one goes once its last backup and WAL file have expired.
expire_earlier_data() { everywhere expire_places || give_up; }

expire_places() {
    all=$(places) && own=$(own_place) && limit=$(date -u -d "$(setting KEEP_DAYS) days ago" +%F) || return
    for place in $all; do
        [ "$place" != "$own" ] || continue
        objects=$(walg 60 st ls basebackups_005/ && walg 1800 st ls wal_005/) || return
        last=$(say "$objects" | awk '$1 == "obj" && $3 > last { last = $3 } END { print last }')
        [ -z "$last" ] || [ ! "$last" \< "$limit" ] || walg 0 delete everything FORCE --confirm || return
    done
    forget
}

# The logs can quote the origin's rows.
discard_clone() {
    [ ! -e "$PGDATA/postmaster.pid" ] || pg_ctl -D "$PGDATA" -m immediate stop >/dev/null 2>&1
    rm -rf "$PGDATA" "$notes-postgres.log" "$notes-sql.log" "$notes-undo.sql" "$notes-closed.sql" "$notes-orphans"
}

start_clone() { # SETTING
    start_postgres "$1" || fail postgres "Postgres cannot start: $(
        sed -n 's/^.*\(FATAL\|PANIC\): *//p' "$notes-postgres.log" | tail -n 1)."
}

# A message about data can quote a row, and is kept in the history, so only its code is shown.
refuse_clone() { # WHAT
    reason=$(sed -n -E '
        s/^(psql:<stdin>:([0-9]+): )?(ERROR|FATAL|error): +/\2 /; T detail
        s/^([0-9]*) (0A|23|25|2B|3D|3F|42|53|55|58)[0-9A-Z]{3}: /\1 /
        s/^([0-9]*) ([0-9A-Z]{5}): .*/\1 SQLSTATE \2 (the message is withheld, because it can quote a row)/
        s/^([0-9]+) /line \1: /; s/^ //; p; d
        :detail
        s/^DETAIL: +(Table .* references .*)/\1/p' "$notes-sql.log" | head -n 2 | paste -sd ' ' -)
    [ "$1" = "$mask_name" ] || reason=${reason#line *: }
    fail postgres "The clone stays closed, and its copy of the data was deleted, because $1 failed: $reason"
}

clone_sql() { # STATEMENTS [TEXT]
    sql "\\set VERBOSITY verbose
        $1" "${2:-}" || refuse_clone "its preparation"
}

in_each_database() { # STATEMENTS - :'text' is the line that connects to the database
    for database in $databases; do
        line="\\connect -reuse-previous=on 'postgresql:///$database'"
        clone_sql "$line
            $1" "$line"
    done
}

# Makes every database reachable, and turns off the triggers and rules, which could copy old values or call other systems.
# Foreign keys stay in force. What reverts all this is collected in a file.
open_databases() {
    clone_sql "select format('drop database %I', datname) from pg_database where datconnlimit = -2 \\gexec
        with opened as (update pg_database set datallowconn = true
            where not datallowconn and datname <> 'template0' returning oid)
        select format('update pg_database set datallowconn = false where oid = %s;', oid) from opened" >"$notes-closed.sql"
    databases=$(clone_sql "select regexp_replace(encode(textsend(datname), 'hex'), '..', E'%\\\\&', 'g')
        from pg_database where datallowconn") || exit
    in_each_database "
        select format('rollback prepared %L', gid) from pg_prepared_xacts where database = current_database() \\gexec
        select :'text';
        select format('update pg_trigger set tgenabled = %L where oid = %s;', tgenabled, oid) from pg_trigger
            where tgenabled <> 'D' and (not tgisinternal or tgconstraint = 0);
        select format('update pg_event_trigger set evtenabled = %L where oid = %s;', evtenabled, oid)
            from pg_event_trigger where evtenabled <> 'D';
        with disabled as (update pg_rewrite set ev_enabled = 'D' from pg_rewrite old, pg_class
            where old.oid = pg_rewrite.oid and old.ev_enabled <> 'D' and pg_class.oid = old.ev_class and relkind in ('r', 'p')
            returning old.ev_enabled, old.oid)
        select format('update pg_rewrite set ev_enabled = %L where oid = %s;', ev_enabled, oid) from disabled;
        update pg_trigger set tgenabled = 'D' where tgenabled <> 'D' and (not tgisinternal or tgconstraint = 0);
        update pg_event_trigger set evtenabled = 'D'" >"$notes-undo.sql"
}

close_databases() {
    clone_sql "\\i :text" "$notes-undo.sql"
    clone_sql "\\i :text" "$notes-closed.sql"
    clone_sql "select format('alter database %I rename to %I', datname, split_part(:'text', E'\\n', 2))
        from pg_database where datname = split_part(:'text', E'\\n', 1) and datname <> 'postgres'
            and not exists (select from pg_database where datname = split_part(:'text', E'\\n', 2)) \\gexec
        " "$origin_database
$clone_database"
}

# No password or session of the origin works in the clone, and the clone does not act in the origin's name.
# VACUUM FULL removes the old row versions from the files.
remove_origin_access() {
    clone_sql "update pg_authid set rolpassword = null;
        update pg_subscription set subenabled = false, subslotname = null, subconninfo = '';
        update pg_db_role_setting set setconfig = array(select setting from unnest(setconfig) setting
            where setting !~* '^[^=]*[.][^=]*(secret|password|_key|token)=');
        delete from pg_db_role_setting where setconfig = '{}';
        select format('create role %I login replication', :'text')
            where not exists (select from pg_roles where rolname = :'text') \\gexec
        vacuum full pg_authid, pg_subscription, pg_db_role_setting" "${PGUSER_STANDBY:-standby}"
    in_each_database "
        update pg_user_mapping set umoptions = null;
        update pg_foreign_server set srvoptions = nullif(array(select option from unnest(srvoptions) option
            where option ~ '^(host|hostaddr|port|dbname|sslmode)='), '{}') where srvoptions is not null;
        select format('update cron.job set active = false, command = regexp_replace(command, %L, %L, %L)',
                'eyJ[[:alnum:]_-]+[.][[:alnum:]_-]+[.][[:alnum:]_-]+|sb_secret_[[:alnum:]_-]+', 'REMOVED', 'g'),
            'truncate cron.job_run_details', 'vacuum full cron.job' from pg_extension where extname = 'pg_cron' \\gexec
        select format('drop trigger %I on %s', tgname, tgrelid::regclass) from pg_trigger
            where tgfoid = to_regproc('supabase_functions.http_request') and tgparentid = 0 \\gexec
        select coalesce(array_agg(oid), '{}') as supabase from pg_class
            where relnamespace = to_regnamespace('auth') and relowner = to_regrole('supabase_auth_admin')
            and relname in ('users', 'sessions', 'refresh_tokens', 'one_time_tokens', 'flow_state', 'mfa_factors',
                'mfa_challenges')
            and relkind = 'r' \\gset
        select format('delete from %s', oid::regclass) from pg_class
            where oid = any (:'supabase') and relname <> 'users' \\gexec
        select format('update %s set %s', attrelid::regclass, string_agg(format('%I = %L', attname, ''), ', '))
            from pg_attribute where attrelid = any (:'supabase') and attrelid = to_regclass('auth.users')
            and attname ~ '^encrypted_password\$|_token(_new|_current)?\$' group by attrelid \\gexec
        delete from pg_statistic where starelid = any (:'supabase') or starelid in ('pg_authid'::regclass,
            'pg_subscription'::regclass, 'pg_db_role_setting'::regclass, 'pg_user_mapping'::regclass,
            'pg_foreign_server'::regclass, 'pg_trigger'::regclass, to_regclass('cron.job'),
            to_regclass('cron.job_run_details'));
        select format('vacuum full %s', unnest(:'supabase'::regclass[])) \\gexec
        vacuum full pg_user_mapping, pg_foreign_server, pg_trigger, pg_statistic"
    : >"$notes-orphans"
}

run_script() { # NAME TEXT
    # A transaction that is open at a \connect, or at the end, would be rolled back without an error.
    say "$2" | sed -E 's/(^|;)[[:space:]]*\\(c|connect)([[:space:]]|$)/\1 commit; \\\2\3/' |
        PGOPTIONS=$session_options PGDATABASE=$origin_database PGCLIENTENCODING=UTF8 \
        psql -Xqw -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -f - -c commit >/dev/null 2>"$notes-sql.log" ||
        refuse_clone "$1"
}

# Old values also live on in materialized views, statistics, indexes, dead rows and dropped columns.
mask_rows() {
    [ -z "$truncation" ] || run_script "emptying the tables" "$truncation"
    [ -z "$mask" ] || run_script "$mask_name" "$mask"
    # A view that is read too early, through a function, is empty by then, which is an error instead of a leak.
    in_each_database "
        with recursive reads as (
            select distinct ev_class as reader, refobjid as source from pg_rewrite
            join pg_depend on classid = 'pg_rewrite'::regclass and objid = pg_rewrite.oid
            where refclassid = 'pg_class'::regclass and refobjid <> ev_class and ev_type = '1'
        ), depths as (
            select oid, 0 as depth from pg_class where relkind = 'm'
            union select reader, depth + 1 from depths join reads on source = oid where depth < 100
        ), views as (
            select format('refresh materialized view %s', oid::regclass) as refresh, max(depth) as depth, oid
            from depths join pg_class using (oid) where relkind = 'm' and relispopulated group by oid
        )
        select statement from (
            select 'set search_path = pg_catalog, public' as statement, -2 as depth, 0::oid as oid
            union all select refresh || ' with no data', -1, oid from views
            union all select refresh, depth, oid from views
        ) steps order by depth, oid \\gexec
        delete from pg_statistic;
        delete from pg_statistic_ext_data where current_setting('server_version_num')::int >= 150000;
        update pg_statistic_ext_data set stxdmcv = null;
        vacuum full"
    # Not of parents, whose children can be foreign tables, as those of Spilo's server log are.
    in_each_database "
        select 'set search_path = pg_catalog, public' union all
        select format('analyze %s', oid::regclass) from pg_class
            where relkind in ('r', 'm') and not relhassubclass and relpersistence <> 't' \\gexec
        "
    # A transaction that was running at the recovery target, or at a crash, leaves files that no table owns.
    in_each_database "
        select path from pg_database, format('base/%s/', oid) directory, pg_ls_dir(directory) file,
            concat(directory, file) path
        where datname = current_database() and file ~ '^[0-9]+'
            and pg_filenode_relation(0, substring(file from '^[0-9]+')::oid) is null" >"$notes-orphans"
    clone_sql "select 'base/' || directory from pg_ls_dir('base') directory
        where directory not in (select oid::text from pg_database)" >>"$notes-orphans"
}

# The WAL has the origin's rows, too. After a clean shutdown, nothing needs it.
remove_leftovers() {
    (cd "$PGDATA" && xargs -r rm -rf -- <"$notes-orphans" &&
        rm -rf log pg_log pg_stat/* pg_stat_tmp/* pg_logical/snapshots/* pg_logical/mappings/* &&
        pg_resetwal . >/dev/null 2>"$notes-sql.log" &&
        find pg_wal/ -type f -regextype posix-extended ! -regex 'pg_wal/([0-9A-F]{24}|[0-9A-F]{8}\.history)' -delete) ||
        fail postgres "The origin's WAL cannot be removed from the clone: $(tail -n 1 "$notes-sql.log")"
}

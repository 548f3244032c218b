# shellcheck shell=sh
# Makes PgBouncer send the clients of one database to the side of a migration that accepts writes. The cluster's
# leader holds that decision, so every pooler follows it without Matriarch, also after a restart.
#
#   prepare   writes the files that the configuration includes
#   follow    starts or restarts the process that follows the decision
#   settle    waits for a cutover or rollback that is in progress, and applies its outcome
#
# PoolerRoute.swift sets these variables: database, key (its name in PgBouncer's syntax),
# host, write_port and read_port (HAProxy), pooler_ports, role,
# authority (empty without TLS), and state (a directory).
# shellcheck disable=SC2154
route="SELECT coalesce((SELECT substr(setting, 17) FROM pg_db_role_setting, unnest(setconfig) setting
    WHERE setrole = current_user::regrole AND setting LIKE 'matriarch.route=%'
    AND to_regnamespace('matriarch_migration') IS NOT NULL
    AND setdatabase = (SELECT oid FROM pg_database WHERE datname = current_database())), 'cluster')"

ask() {
    [ -z "$authority" ] || export PGSSLMODE=verify-full PGSSLROOTCERT="$authority"
    PGOPTIONS=--search_path=pg_catalog timeout 15 psql -X -q -w -A -t -v ON_ERROR_STOP=1 -h "$host" -p "$write_port" \
        -U "$role" -d "$database" "$@" 2> /dev/null
}

# The route is `cluster`, or the source's TLS mode, host, port and database. The files are included at the end of the
# section [pgbouncer], and must not repeat that header: PgBouncer would reset every setting to its default.
write_files() {
    printf '%s\n' "$1" | {
        read -r mode source port name
        name=$(printf %s "$name" | sed "s/'/''/g")
        for way in write read; do
            if [ "$mode" != cluster ]; then
                printf "server_tls_sslmode = %s\n[databases]\n%s = host=%s port=%s dbname='%s'\n" \
                    "$mode" "$key" "$source" "$port" "$name"
            else
                [ $way = write ] && port=$write_port || port=$read_port
                printf '[databases]\n%s = host=%s port=%s\n' "$key" "$host" "$port"
            fi > "$state/$way.route.$$" && mv "$state/$way.route.$$" "$state/$way.route"
        done
    }
}

# A pause ends when the file `route` changes, so that file is written once both processes have the new route.
apply() {
    [ -n "$1" ] && [ "$1" != "$(cat "$state/route")" ] || return 0
    write_files "$1"
    reloads=
    for port in $pooler_ports; do
        timeout 3 psql -X -q -w -h "$state" -p "$port" -U pgbouncer -c RELOAD pgbouncer &
        reloads="$reloads $!"
    done
    for reload in $reloads; do wait "$reload" || return; done
    printf '%s\n' "$1" > "$state/route.$$" && mv "$state/route.$$" "$state/route"
}

case $1 in
    prepare)
        [ -s "$state/route" ] || { ask -c "$route" || echo cluster; } > "$state/route"
        write_files "$(cat "$state/route")"
        ;;
    follow)
        read -r running 2> /dev/null < "$state/route.pid" && grep -qs "$0" "/proc/$running/cmdline" && kill "$running"
        sh "$0" loop < /dev/null > /dev/null 2>&1 &
        echo $! > "$state/route.pid"
        ;;
    loop)
        # Each query returns as soon as the route differs from the one in use, and after ten seconds otherwise.
        while [ -e "$0" ]; do
            new=$(ask -v "known=$(cat "$state/route")" << SQL
SELECT set_config('matriarch.known', :'known', false) AS known \gset
DO \$\$ BEGIN FOR turn IN 1..500 LOOP
    EXIT WHEN ($route) <> current_setting('matriarch.known'); PERFORM pg_sleep(0.02);
END LOOP; END \$\$;
$route;
SQL
            )
            { [ -n "$new" ] && apply "$new"; } || sleep 1
        done
        # The migration block was removed. A later migration must not start with this route.
        rm -f "$state/route"
        ;;
    settle)
        # A switch holds this lock: LOCK in migration_sides.py.
        new=$(ask -c "SET lock_timeout = '8s'" -c 'DO $$ BEGIN PERFORM pg_advisory_xact_lock_shared(1296127058, 73); END $$' \
            -c "$route") && apply "$new"
        ;;
esac

# shellcheck shell=sh disable=SC2154
# Finds out what a cluster needs of its image, and whether another image has it. See CheckImage.swift.
# It is a shell program, because old Spilo images have an old Python.
#
#   action           collation: prints this image's collation libraries
#                    needs: also prints what the databases of the running server use
#                    check: reads those lines from standard input, and fails with everything that this image lacks
#                    query: fails unless each database of the running server answers
#   programs shared  the directories with one subdirectory for each major version
#   updated          the extensions that Spilo updates at a promotion
#
# For check: image and member are names for messages. user, walg, sorting, preloaded and upgrade are empty if they do not apply.
set -eu

collation() {
    if [ "${USE_OLD_LOCALES:-}" = true ] && [ -e /usr/lib/locale/locale-archive.18 ]
    then echo glibc 2.27
    else ldd --version 2> /dev/null | sed -n '1s/.* /glibc /p'
    fi
    printf '%s\n' /usr/lib/*/libicui18n.so.?? | sed -n 's/.*so[.]\([0-9]\)/ICU \1/p'
}

sql() { # QUERY [OPTIONS]
    PGOPTIONS="--search_path=pg_catalog --role=none --statement_timeout=30s --default_transaction_isolation=read\\ committed ${2:-}" \
        psql -X -q -w -A -t -U postgres -c "$1" < /dev/null
}

in_each_database() {
    names=$(PGDATABASE=postgres sql "SELECT datname FROM pg_database
        WHERE datallowconn AND datconnlimit <> -2 AND datname !~ '[[:cntrl:]]' ORDER BY 1" "${2:-}")
    printf '%s\n' "$names" | while IFS= read -r database; do
        PGDATABASE=$database sql "$@" || { echo "the database $database does not answer" >&2; exit 74; }
    done
}

has_library() { # VERSION NAME
    case $2 in /*) file=$2 ;; *) file=$programs/$1/lib/${2#?libdir/} ;; esac
    [ -f "$file" ] || file=$file.so
    [ -f "$file" ] && ! ldd "$file" 2> /dev/null | grep -q 'not found'
}

default_version() { # VERSION EXTENSION
    sed -n "s/^ *default_version *= *'\{0,1\}\([^' ]*\).*/\1/p" "$shared/$1/extension/$2.control" 2> /dev/null || :
}

# An image can serve the versions of an extension up to its own, and those for which it has a script.
has_extension() { # VERSION EXTENSION ITS_VERSION
    [ -e "$shared/$1/extension/$2.control" ] || return 1
    for file in "$shared/$1/extension/$2"-*-"$3".sql "$shared/$1/extension/$2--$3"--*.sql; do [ ! -e "$file" ] || return 0; done
    printf '%s\n' "$3" "$(default_version "$1" "$2")" | sort -C -V
}

needs() {
    read -r major < "$PGDATA/PG_VERSION"
    echo "version $major"
    # With these options, a database answers even if the running image lacks one of its libraries.
    found=$(in_each_database "SELECT DISTINCT concat_ws(' ', kind, name, detail, current_database()) FROM (
        SELECT 'extension', extname::text, extversion FROM pg_extension
        UNION ALL SELECT 'library', probin, coalesce(extname, '-') FROM pg_proc p
            LEFT JOIN pg_depend ON (classid, objid, deptype) = (p.tableoid, p.oid, 'e') LEFT JOIN pg_extension e ON e.oid = refobjid
        WHERE p.oid >= 16384
        UNION ALL SELECT 'library', 'timescaledb-tsl-' || extversion, extname FROM pg_extension WHERE extname = 'timescaledb'
        UNION ALL SELECT 'library', plugin, '-' FROM pg_replication_slots WHERE database = current_database()
        UNION ALL SELECT 'library', regexp_split_to_table(substring(item, '^session_preload_libraries=(.*)'), '[\", ]+'), '-'
        FROM pg_db_role_setting, unnest(setconfig) item, pg_database d WHERE datname = current_database() AND setdatabase IN (0, d.oid)
        UNION ALL SELECT 'option', 'pg_attver', '-' FROM pg_attribute WHERE attoptions::text LIKE '%pg_attver=%'
        ) needs (kind, name, detail) WHERE name <> '' AND name || detail !~ '[[:space:]]'" \
        '--timescaledb.disable_load=on --session_preload_libraries=')
    # What is already missing must not prevent an update.
    printf '%s\n' "$found" | awk '!seen[$1, $2, $3]++' | while read -r kind name detail database; do
        case $kind in library | extension) "has_$kind" "$major" "$name" "$detail" || continue ;; esac
        printf '%s\n' "$kind $name $detail $database"
    done
}

compare_collation() { # OLD
    new=$(collation | xargs)
    case $1/$new in
    glibc*/glibc*)
        [ "$1" = "$new" ] || echo "sorts text differently ($new) from $member ($1), so indexes on text columns would miss rows" \
            "(to use it anyway, pass --accept collation, and run REINDEX in every database immediately afterwards)" ;;
    *) echo "has collation libraries that cannot be compared with those of $member (if no database has data yet, pass --accept collation)" ;;
    esac
}

is_updated() { case " $updated " in *" $1 "*) ;; *) return 1 ;; esac; }

problems() {
    if [ "$user" ] && [ "$(id -u postgres)" != "$user" ]; then
        echo "has ID $(id -u postgres || echo none); expected $user for the user postgres, the only ID that can read the TLS keys and the backup settings"
    fi 2> /dev/null
    [ -z "$walg" ] || command -v wal-g > /dev/null || echo "lacks wal-g, so it could not archive WAL"
    while read -r kind rest; do
        [ "$kind" != collation ] || { [ -z "$sorting" ] || compare_collation "$rest"; continue; }
        read -r name detail database << END
$rest
END
        [ "$kind" != version ] || major=$name
        for version in ${major:-} $upgrade; do
            where="for PostgreSQL $version, which the database $database uses"
            case $kind in
            version)
                [ -x "$programs/$version/bin/postgres" ] || { echo "does not include PostgreSQL $version"; return; }
                for library in $(echo "$preloaded" | tr ',"' '  '); do
                    has_library "$version" "$library" || echo "lacks the library $library for PostgreSQL $version, which the manifest preloads"
                done ;;
            library)
                # Such an extension is updated before the upgrade, and its library may have the version in its name.
                [ "$version" != "$major" ] && is_updated "$detail" || has_library "$version" "$name" ||
                    echo "lacks the library $name $where" ;;
            extension)
                [ "$version" = "$major" ] || ! is_updated "$name" || detail=$(default_version "$major" "$name")
                has_extension "$version" "$name" "$detail" || echo "lacks version $detail of the extension $name $where" ;;
            option)
                [ "$version" = "$major" ] || grep -q "$name" "$programs/$version/bin/postgres" ||
                    echo "has a PostgreSQL $version that is an older release than the one that wrote the database $database" \
                        "(it needs a release of November 2026 or later)" ;;
            esac
        done
    done
}

case $action in
collation | needs)
    echo "collation $(collation | xargs)"
    [ "$action" = collation ] || needs ;;
query) in_each_database 'SELECT count(*) FROM pg_extension' > /dev/null ;;
check)
    found=$(problems)
    [ "$found" ] || exit 0
    printf '%s\n' "$image $(printf '%s\n' "$found" | awk 'NR <= 10 { printf "%s%s", (NR > 1 ? ". It " : ""), $0 }'). No member was changed \
to this image. Use another image: see docs/change/image-updates.md#image-updates" >&2
    exit 74 ;;
esac

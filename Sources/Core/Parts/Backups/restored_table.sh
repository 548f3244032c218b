# One table of a restored copy, brought into a schema of its own on the leader. See RestoredTable.swift.
#
#   VERB DATABASE SCHEMA TABLE GUARD   GUARD is SQL that fails if a non-superuser owns SCHEMA
#
#   check   on the leader: whether its place is free
#   write   in the copy: the table as one transaction of SQL, to standard output
#   read    on the leader: runs that
#
# Planning a query on a table can run the functions of its indexes, so a role without privileges reads the rows (S17).
# A type that is not PostgreSQL's own becomes text: it may be gone, or run its owner's functions as superuser. Where
# all tables are published, this one is unlogged: a subscriber that lacks it would stop.
set -eu
export PGCLIENTENCODING=UTF8 PGOPTIONS='--search_path=pg_catalog --role=none --client_min_messages=warning'
database=$2 schema=$3 table=$4 guard=$5 reader=matriarch_reader_$$_$(date +%s)
sql() { # [ROLE]
    psql -X -q -w -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=terse -v schema="$schema" -v table="$table" \
        -v guard="$guard" -v reader="$reader" -U "${1:-postgres}" -d "$database"
}
refuse() { [ -z "$1" ] || { echo "matriarch: $1" >&2; exit 3; }; }

case $1 in
check)
    problem=$(sql << 'END'
SELECT format('schema %I already exists and was not created by a restore. Choose another schema with --as', nspname)
FROM pg_namespace WHERE nspname = :'schema'
  AND obj_description(oid, 'pg_namespace') IS DISTINCT FROM 'Restored by Matriarch'
UNION ALL
SELECT format('%s already exists. Drop it, or choose another schema with --as', pg_class.oid::regclass)
FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, parse_ident(:'table') AS parts
WHERE nspname = :'schema' AND relname = parts[cardinality(parts)]
LIMIT 1;
END
    )
    refuse "$problem"
    echo :guard | sql
    ;;
write)
    export PGHOST=@PGROOT@/backup-socket
    PGOPTIONS="$PGOPTIONS --default_transaction_read_only=off"
    find="SELECT min(oid) AS found FROM pg_class WHERE relkind IN ('r', 'p', 'm')
        AND oid = to_regclass(CASE cardinality(parse_ident(:'table')) WHEN 1 THEN 'public.' ELSE '' END || :'table')"
    found=$(echo "$find" | sql)
    [ "$found" ] || refuse "table $table did not exist in database $database at that time"
    sql << END
$find \gset
SELECT oid::regclass AS source, format('%I.%I', :'schema', relname) AS target, pg_get_userbyid(relowner) AS owner
FROM pg_class WHERE oid = :found \gset
CREATE ROLE :reader LOGIN BYPASSRLS;
ALTER DATABASE :"DBNAME" CONNECTION LIMIT -1;
GRANT CONNECT ON DATABASE :"DBNAME" TO :reader;
SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, :'reader') FROM pg_namespace WHERE nspname !~ '^pg_' \gexec
GRANT SELECT ON :source TO :reader;
SELECT format(\$\$BEGIN;
CREATE SCHEMA IF NOT EXISTS %1\$I;
:guard
COMMENT ON SCHEMA %1\$I IS 'Restored by Matriarch';
SELECT CASE WHEN true IN (SELECT puballtables FROM pg_publication) THEN 'UNLOGGED' ELSE '' END AS kind \gset
CREATE :kind TABLE %2\$s (%3\$s);
SELECT format('REVOKE ALL ON %%s FROM %%s', oid::regclass, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
FROM pg_class, aclexplode(relacl) WHERE oid = %2\$L::regclass AND grantee <> relowner GROUP BY 1 \gexec
SELECT format('ALTER TABLE %%s OWNER TO %%I; GRANT USAGE ON SCHEMA %%I TO %%2\$I', %2\$L, rolname, %1\$L)
FROM pg_roles WHERE rolname = %4\$L \gexec
COPY %2\$s FROM STDIN;\$\$, :'schema', :'target',
  string_agg(format('%I %s', attname, CASE typnamespace WHEN 'pg_catalog'::regnamespace
    THEN format_type(base.oid, CASE base.oid WHEN atttypid THEN atttypmod END) ELSE 'text' END), ', ' ORDER BY attnum),
  :'owner')
FROM pg_attribute, LATERAL (SELECT coalesce(nullif(typbasetype, 0), oid) FROM pg_type WHERE oid = atttypid) AS own(type)
  JOIN pg_type AS base ON base.oid = own.type
WHERE attrelid = :found AND attnum > 0 AND NOT attisdropped;
END
    sql "$reader" << END
SET datestyle = ISO; SET intervalstyle = postgres; SET extra_float_digits = 3;
SELECT $found::regclass AS source \gset
COPY (TABLE :source) TO STDOUT;
END
    sql << END
SELECT format('%I.%I', :'schema', relname) AS target FROM pg_class WHERE oid = $found \gset
SELECT format(\$\$\\.
SELECT format('%%s has %%s rows', %1\$L, count(*)) AS said FROM %1\$s \gset
COMMIT;
\echo :said\$\$, :'target');
END
    ;;
read) sql ;;
esac

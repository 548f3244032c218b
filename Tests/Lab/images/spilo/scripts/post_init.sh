#!/bin/bash
# post_init.sh GROUP CONNECTION — on the first leader, and at each promotion. It ends at the first
# error, and then the databases after it in the list get nothing.
set -eu -o pipefail
group=$1 connection=$2
# Not held up by a synchronous standby, and not led astray by a database's search_path.
export PGOPTIONS="-c synchronous_commit=local -c search_path=pg_catalog -c client_min_messages=warning"

roles() {
    cat <<SQL
\\set ON_ERROR_STOP on
select format('%s role %I nologin %s nocreaterole nosuperuser noreplication',
    case when exists (select from pg_roles where rolname = name) then 'alter' else 'create' end,
    name, rights)
from (values ('admin', 'createdb'), ('$group', 'nocreatedb')) as wanted (name, rights)
\\gexec
SQL
}

extensions() {
    cat <<SQL
\\connect $1
select coalesce(string_agg(format('alter extension %I update;', name), ' ' order by name <> 'timescaledb'), '') as updates
from pg_available_extensions
where name in ('timescaledb', 'timescaledb_toolkit', 'postgis', 'pg_cron', 'pg_auth_mon') and installed_version <> default_version
\\gset
\\connect $1
:updates
\\i /scripts/every_database.sql
create extension if not exists pg_stat_kcache schema public;
create extension if not exists set_user schema public;
alter extension set_user update;
grant execute on function public.set_user(text) to admin;
SQL
}

databases=$(psql -XAtd "$connection" \
    -c 'select quote_ident(datname) from pg_database where datallowconn order by oid')
{
    roles
    echo 'create extension if not exists pg_cron schema pg_catalog; grant usage on schema cron to admin;'
    echo '\i /scripts/postgres_database.sql'
    while IFS= read -r database; do extensions "$database"; done <<<"$databases"
} | psql -qXd "$connection"

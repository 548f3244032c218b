-- What Spilo makes in the database postgres alone, with less in it: the server's log as a table.
create extension if not exists file_fdw schema public;
create server if not exists pglog foreign data wrapper file_fdw;
create table if not exists public.postgres_log (log_time timestamptz, message text);
grant select on public.postgres_log to admin;
create foreign table if not exists public.postgres_log_1 () inherits (public.postgres_log) server pglog
    options (filename '../pg_log/postgresql-1.csv', format 'csv');
grant select on public.postgres_log_1 to admin;
create or replace view public.failed_authentication_1 with (security_barrier) as
    select * from public.postgres_log_1 where message ~ 'authentication';

drop schema if exists zmon_utils cascade;
create schema zmon_utils;
create function zmon_utils.version() returns text language sql as 'select pg_catalog.version()';

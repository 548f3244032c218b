#!/usr/bin/python3
"""Sources without a superuser, and schemas that once passed `migrate check` and then failed or lost a privilege."""

import unittest

from test_migration import RECENT, Migrating, needs_recent, until

DEFINER = "create function who() returns name security definer return current_user"


class PrivilegeTests(Migrating):
    def test_a_missing_privilege_in_an_excluded_schema_is_printed_as_a_grant(self):
        for side in (self.old, self.new):
            side("create schema auth", "create table auth.users (email text)", "create table auth.keys ()", user="postgres")
        self.old("grant usage on schema auth to app", "grant select on all tables in schema auth to app", user="postgres")
        self.old("create view addresses as table auth.users")
        self.request.update(excludeSchemas=["auth"], acceptDifferences=["PRIVILEGES OF app ON TABLE auth.keys"])
        grants = "GRANT USAGE ON SCHEMA auth TO app; GRANT SELECT ON TABLE auth.users TO app"
        expected = [f"PRIVILEGES OF app IN SCHEMA auth: the cluster lacks {grants}"]
        self.assertEqual(self.act("survey")["start"]["roleDifferences"], expected)
        self.start()
        self.assertEqual(self.prove(), expected)
        self.new(grants, user="postgres")
        self.assertEqual(self.prove(), [])
        self.new("table addresses")

    def test_a_login_role_that_has_only_a_membership_is_named(self):
        self.old("grant select on film to web", "create role checkout login in role web", "create role idle login", user="postgres")
        self.addCleanup(self.source.sql, "postgres", "drop role checkout, idle")
        self.assertEqual(self.act("survey")["source"]["unknownRoles"], ["checkout"])
        self.start()
        self.assertEqual(self.act("survey")["source"]["unknownRoles"], ["checkout"])
        self.request["roles"] = {"checkout": None}
        self.assertEqual(self.act("survey")["source"]["unknownRoles"], [])

    def test_one_membership_is_accepted_without_hiding_the_others(self):
        self.old("grant pg_monitor to web", "alter role web bypassrls", user="postgres")
        self.addCleanup(self.source.sql, "postgres", "revoke pg_monitor from web", "alter role web nobypassrls")
        self.request["acceptDifferences"] = [
            f"ROLE web: member of {name}" for name in ("pg_monitor", "pg_read_all_settings", "pg_read_all_stats only in the source")]
        self.assertEqual(self.act("survey")["start"]["roleDifferences"], ["ROLE web: BYPASSRLS, member of pg_stat_scan_tables only in the source"])

    def test_a_dropped_roles_function_does_not_become_a_superusers(self):
        self.new("alter database shop owner to postgres", user="postgres")
        self.old(DEFINER, "alter function who owner to web", "create view titles as select title from film",
                 "alter view titles owner to web", "create table secret (id int primary key)", "alter table secret owner to app",
                 "alter table secret enable row level security", user="postgres")
        self.request["roles"] = {"web": None}
        start = self.act("survey")["start"]
        self.assertEqual((start["superuserOwners"], start["superuserFunctions"]), (["web"], ["public.who()", "public.titles"]))
        with self.assertRaisesRegex(RuntimeError, "SECURITY DEFINER functions or views of web would run as a superuser"):
            self.act("load")
        self.request["roles"] = {"web": "postgres"}
        self.act("load")
        self.assertEqual(self.new("select who()"), "postgres")

    def test_an_excluded_extension_may_have_grants_but_no_users(self):
        self.old("create extension fuzzystrmatch", "grant execute on all functions in schema public to web", user="postgres")
        self.old("create index sound on film (soundex(title))")
        self.request["excludeExtensions"] = ["fuzzystrmatch"]
        self.assertEqual(self.act("survey")["start"]["dependents"], ["index public.sound (fuzzystrmatch)"])
        self.old("drop index sound")
        self.start()
        self.assertEqual(self.prove(), [])

    def test_a_trusted_extension_keeps_its_owner(self):
        self.old("create extension citext")
        self.assertEqual(self.act("survey")["start"]["superuserExtensions"], [])
        self.start()
        self.new("alter extension citext update")


class ObstacleTests(Migrating):
    def test_a_table_that_cannot_be_truncated_is_named(self):
        self.old("create table batch (id int primary key)",
                 "create table line (id int primary key, batch int references batch) partition by range (id)",
                 "create table line_1 partition of line default")
        self.assertEqual(self.act("survey")["start"]["untruncatable"], ["public.batch (from public.line)"])
        self.start()
        self.old("truncate batch, line", "insert into film default values")
        self.assertIn("cannot truncate", until(lambda: self.act("survey")["replication"]["error"]))
        self.new("alter table line drop constraint line_batch_fkey")
        until(lambda: self.new("select count(*) from film") == "1001")
        self.new("alter table line add foreign key (batch) references batch")
        self.assertEqual(self.prove(), [])

    def test_expressions_are_evaluated_without_a_search_path(self):
        self.old("create extension unaccent", "create extension hstore",
                 "create function folded(text) returns text language sql immutable as $$select public.unaccent('unaccent', $1)$$",
                 "create function fine(unaccent text) returns text language sql immutable as $$select public.unaccent('public.unaccent', $1)$$",
                 "create function part(hstore) returns text language plpgsql immutable as $$begin return $1 -> 'a'; end$$",
                 "create function known(int) returns bool language plpgsql as $$begin return exists (select from film); end$$",
                 "alter table film add check (folded(title) <> ''), add check (fine(title) <> '')",
                 "create table empty (id int primary key, tags hstore)", "create index on empty (part(tags))",
                 "create function inner_one(text) returns text immutable return $1",
                 "create function strict_one(text) returns text language plpgsql immutable strict as 'begin return inner_one($1); end'",
                 "create table unused (id int primary key, v text, w text generated always as (strict_one(v)) stored)",
                 "create domain reference as int check (known(value))", "create table rental (film reference primary key)",
                 "insert into rental values (1)")
        for source in (self.request["sourceAdmin"], self.request["source"]):
            self.request["source"] = source
            named = self.act("survey")["start"]["pathDependent"]
            self.assertEqual(named, ["public.folded(text)", "public.known(integer)", "public.part(public.hstore)", "public.strict_one(text)"])
        self.old(*(f"alter function {name} set search_path = public" for name in named), "truncate rental")
        self.assertEqual(self.act("survey")["start"]["pathDependent"], [])
        self.start()
        self.assertEqual(self.prove(), [])

    def test_the_check_lets_no_expression_write(self):
        self.old("create function counted() returns bool language sql as $$select pg_catalog.nextval('public.film_id_seq') > 0$$",
                 "alter table film add check (counted()) not valid")
        self.act("survey")
        self.assertEqual(self.old("select last_value from film_id_seq"), "1000")

    def test_a_unique_index_serves_as_the_replica_identity(self):
        self.old("create table tag (name text unique not null, body json)", "insert into tag values ('a', '1')")
        self.assertEqual(self.act("survey")["source"]["incomparable"], [])
        self.start()
        identity = "select relreplident from pg_class where relname = 'tag'"
        self.assertEqual([side(identity) for side in (self.old, self.new)], ["i", "i"])
        self.old("update tag set body = '2'")
        self.cut_over()
        self.new("update tag set name = 'b'")
        self.assertEqual(self.prove(), [])
        self.act("finish")
        self.assertEqual([side(identity) for side in (self.old, self.new)], ["d", "d"])

    def test_the_same_renaming_on_both_sides_is_no_difference(self):
        self.old("create table job (id int primary key, state varchar(9) check (state in ('new', 'done')))")
        self.start()
        for side in (self.new, self.old):
            side("alter table job rename state to status")
        self.assertEqual(self.prove(), [])
        self.old("alter table job drop constraint job_state_check, add constraint job_state_check check (status in ('new', 'lost'))")
        self.assertEqual(self.prove(), ["TABLE public.job differs between the source and the cluster"])

    def test_a_change_after_the_preparation_stops_the_switch(self):
        self.start()
        self.assertEqual(self.prove(), [])
        self.assertGreater(self.act("survey")["state"]["proof"]["pauseSeconds"], 0)
        self.act("prepare_switch")
        self.old("alter publication matriarch_migration drop table film", user="mover")
        with self.assertRaisesRegex(RuntimeError, "was changed during the switch. Try again. The source still accepts writes"):
            self.act("cutover")
        with self.assertRaisesRegex(RuntimeError, "no passing proof"):
            self.act("cutover")

    def test_unrelated_changes_do_not_stop_a_rollback(self):
        self.start()
        self.cut_over()
        self.old("create role checkout login in role app", user="postgres")
        self.addCleanup(self.source.sql, "postgres", "drop role checkout")
        self.assertEqual(self.act("survey")["replication"]["differences"], [])
        self.act("prepare_switch")
        self.new("create schema scratch")
        self.act("rollback")


class LoadTests(Migrating):
    def test_the_objects_of_another_servers_postgres_get_a_warning(self):
        self.old("create table audit ()", "create function reset_user_password() returns int return 1",
                 "revoke all on function reset_user_password from public", user="postgres")
        self.assertEqual(self.load_dump(self.dump_source()), (0, [
            "matriarch: warning: the objects of the role postgres belong to the superuser postgres. --map-role chooses another owner"]))
        self.assertEqual(self.new("select has_function_privilege('web', 'reset_user_password()', 'execute')"), "f")

    def test_code_runs_as_a_superuser_only_with_a_mapping(self):
        refusal = (3, [
            "matriarch: SECURITY DEFINER functions or views of the role postgres would run as a superuser, so nothing"
            " was loaded. Choose their owner with --map-role postgres=ROLE. If you trust them, ROLE can be postgres"])
        self.old("create materialized view one as select 1", user="postgres")
        self.assertEqual(self.load_dump(self.dump_source()), refusal)
        self.old("drop materialized view one", DEFINER, user="postgres")
        dump = self.dump_source()
        self.assertEqual(self.load_dump(dump), refusal)
        for owner in ("app", "postgres"):
            self.assertEqual((self.load_dump(dump, f"postgres={owner}")[0], self.new("select who()")), (0, owner))
            self.new("drop table film", "drop function who", user="postgres")

    def test_a_view_does_not_come_to_bypass_row_security(self):
        self.old("create view titles as select title from film", "alter table film enable row level security",
                 "create role auditor", "create policy audit on film for select to auditor using (true)", user="postgres")
        self.addCleanup(self.source.sql, "postgres", "drop role auditor")
        dump = self.dump_source()
        status, messages = self.load_dump(dump)
        self.assertEqual(status, 3)
        self.assertIn("views of the role postgres would run as a superuser", messages[0])
        status, messages = self.load_dump(dump, "postgres=app")
        self.assertEqual(status, 0)
        self.assertIn("matriarch: the policy audit ON public.film is dropped with its roles", messages)

    def test_the_databases_own_row_security_counts_for_a_loaded_view(self):
        self.old("create view one as select 1", user="postgres")
        dump = self.dump_source()
        self.new("create table objects ()", "alter table objects enable row level security")
        status, messages = self.load_dump(dump, clean="clean")
        self.assertEqual(status, 3)
        self.assertIn("views of the role postgres would run as a superuser", messages[0])
        self.new("alter table objects disable row level security")
        self.assertEqual(self.load_dump(dump, clean="clean")[0], 0)

    def test_an_event_trigger_is_loaded_only_with_a_mapping(self):
        self.old("create role provider superuser", "set role provider",
                 "create function watch() returns event_trigger language plpgsql as 'begin end'",
                 "create event trigger watch on ddl_command_end execute function watch()",
                 "comment on event trigger watch is 'x'", user="postgres")
        dump, triggers = self.dump_source("--quote-all-identifiers"), "select count(*) from pg_event_trigger"
        status, messages = self.load_dump(dump)
        self.assertEqual((status, self.new(triggers)), (0, "0"))
        self.assertIn("the event triggers watch are not loaded", messages[0])
        self.new("drop table film", "drop function watch")
        self.assertEqual((self.load_dump(dump, "provider=postgres")[0], self.new(triggers)), (0, "1"))

    def test_an_excluded_extension_may_have_grants(self):
        self.old("create extension fuzzystrmatch", "grant execute on all functions in schema public to web",
                 "grant select on film to web", user="postgres")
        self.assertEqual(self.load_dump(self.dump_source(), "--exclude-extension=fuzzystrmatch"), (0, []))
        self.assertEqual(self.new("select count(*), has_table_privilege('web', 'film', 'select') from pg_extension"), "1|t")

    def test_an_extension_that_the_image_lacks_is_named(self):
        self.old("create extension fuzzystrmatch", "update pg_extension set extname = 'aws_s3' where extname = 'fuzzystrmatch'", user="postgres")
        self.assertEqual(self.load_dump(self.dump_source()), (3, [
            "matriarch: the cluster's image lacks the extensions aws_s3, so nothing was loaded."
            " Add them to the image, or pass --exclude-extension for each one that is not used"]))

    def test_a_dump_with_too_many_tables_names_the_setting(self):
        self.old("""do $$ begin for g in 1..400 loop execute format(
            'create table t%s (id serial primary key, v text unique)', g); commit; end loop; end $$""")
        self.addCleanup(self.restart_cluster, "alter system reset max_locks_per_transaction", "alter system reset max_connections")
        self.restart_cluster("alter system set max_locks_per_transaction = 10", "alter system set max_connections = 10")
        dump = self.dump_source()
        status, messages = self.load_dump(dump)
        self.assertEqual((status, messages[-1]), (1, "matriarch: the dump has too many objects for one transaction, so nothing was loaded."
                         " Set max_locks_per_transaction to 480 in postgres.configuration, apply, and load it again"))
        self.restart_cluster("alter system set max_locks_per_transaction = 480")
        self.assertEqual(self.load_dump(dump), (0, []))

    def restart_cluster(self, *statements):
        self.cluster.sql("postgres", *statements)
        self.cluster.run("pg_ctl", "-D", self.cluster.folder + "/data", "-l", self.cluster.folder + "/log", "-w", "restart")


@needs_recent
class RecentVersionTests(Migrating):
    programs = RECENT

    def test_a_subscriber_that_cannot_write_the_marker_is_named_and_the_remedy_works(self):
        self.old("create role master login in role app, pg_create_subscription", user="postgres")
        self.request["sourceAdmin"] = f"host={self.source.folder} dbname=old user=master"
        source = self.act("survey")["source"]
        self.assertEqual((source["canSubscribe"], source["subscriberNeeds"]), (False, ["GRANT mover TO master"]))
        self.start()
        with self.assertRaisesRegex(RuntimeError, "Run GRANT mover TO master there"):
            self.cut_over()
        self.old("grant mover to master", user="postgres")
        self.cut_over()
        self.act("prepare_switch")
        self.act("rollback")
        self.expect_writer("source")

    def test_a_source_that_cannot_apply_a_change_stops_the_cutover_before_it_begins(self):
        self.start()
        self.old("create function refuse() returns trigger language plpgsql as $$begin if current_setting('session_replication_role')"
                 " = 'replica' then raise 'no'; end if; return old; end$$",
                 "create trigger refuse before delete on matriarch_migration.marker for each row execute function refuse()",
                 "alter table matriarch_migration.marker enable always trigger refuse", user="postgres")
        with self.assertRaisesRegex(RuntimeError, "a test change did not travel from the cluster to the source"):
            self.act("prepare_rollback")
        self.expect_writer("source")

    def test_the_databases_transaction_timeout_does_not_end_the_copy(self):
        self.old("create function slow() returns bool language sql as 'select pg_catalog.pg_sleep(3) is not null'",
                 "create table big (id int primary key check (slow()))", "insert into big values (1)",
                 "alter database old set transaction_timeout = '2s'")
        self.assertEqual(self.act("survey")["start"]["unevaluated"], ["public.big"])
        self.start()
        self.assertEqual(self.new("select count(*) from big", "show transaction_timeout"), "1\n2s")

    def test_a_copy_that_keeps_restarting_shows_its_error(self):
        self.old("create function slow(int) returns bool language sql as 'select $1 < 1000 or pg_catalog.pg_sleep(0) is not null'",
                 "alter table film add check (slow(id))")
        for action in ("load", "publish"):
            self.act(action)
        self.new("create or replace function slow(int) returns bool language sql as $$select $1 < 1000"
                 " or pg_catalog.set_config('transaction_timeout', '10ms', true) || pg_catalog.pg_sleep(1) is not null$$")
        self.act("subscribe")
        progress = until(lambda: (found := self.act("progress"))["error"] and found)
        self.assertIn("transaction timeout", progress["error"])
        self.assertLess(progress["copiedBytes"], progress["totalBytes"])

    def test_another_locale_provider_is_reported(self):
        self.source.sql("postgres", "create database sorted owner app template template0 encoding 'UTF8' locale_provider icu icu_locale 'en'")
        self.request.update(source=self.request["source"].replace("=old", "=sorted"), sourceAdmin=None)
        self.assertRegex(self.act("survey")["source"]["locale"], ", ICU en$")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""Clones: what they lose of their origin, in their tables and in their files. With the programs of test_archive.py."""

import shlex
import shutil
import subprocess
import tempfile
import unittest

from archive_lab import ArchiveCase, Member

KEY = "key-of-the-origin"
# Each marker stands for one way in which a value can outlive an UPDATE.
ROWS = """
    create table person (id int primary key, email text, note text, old text);
    alter table person alter note set storage external;
    create index on person (email);
    insert into person select n, 'PLANTED-' || n % 7, repeat('PLANTED-toast', 900), 'PLANTED-dropped' from generate_series(1, 60) n;
    alter table person drop old;
    create statistics person_pairs (mcv) on id, email from person;
    create table session (id int primary key, token text);
    create table login (session int references session);
    insert into session values (1, 'PLANTED-token');
    create table audit (email text);
    create function audit() returns trigger language plpgsql as $$begin insert into audit values (old.email); return new; end$$;
    create trigger audit before update on person for each row execute function audit();
    create rule history as on update to person do also insert into audit values (old.email);
    create materialized view first as select email from person;
    create view over_first as select email from first;
    create materialized view second as select * from over_first;
    create table gone as select 'PLANTED-deleted' as text;
    delete from gone;
    analyze"""
ACCESS = """
    create foreign data wrapper remote;
    create server billing foreign data wrapper remote options (host 'billing', conn_string 'ACCESS-server');
    create user mapping for app server billing options (password 'ACCESS-mapping');
    create schema supabase_functions;
    create function supabase_functions.http_request() returns trigger language plpgsql as 'begin return new; end';
    create trigger webhook after insert on gone for each row execute function supabase_functions.http_request('ACCESS-webhook');
    create schema auth;
    create table auth.users as select 'a@example.com' as email, 'ACCESS-hash' as encrypted_password, 'ACCESS-link' as recovery_token;
    create table auth.refresh_tokens as select 'ACCESS-refresh' as token;
    alter table auth.users owner to supabase_auth_admin;
    alter table auth.refresh_tokens owner to supabase_auth_admin;
    alter database shop set app.settings.jwt_secret = 'ACCESS-jwt';
    alter database shop set default_transaction_read_only = on;
    analyze auth.users"""
MASK = "begin; update person set email = 'person' || id, note = null; \\connect other\nbegin; create table made ()"
EMPTY = "truncate session, login;"


class CloneTests(ArchiveCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        origin = cls.origin = Member(cls.folder, "origin", cls.store.port, WALG_S3_PREFIX="s3://bucket/origin", ENCRYPTION_KEY=KEY)
        origin.create()
        origin.sql("alter system set max_prepared_transactions = 1")
        origin.stop_server("fast")
        origin.run_server()
        origin.sql("create role app login password 'of-the-origin'", "create role supabase_auth_admin", "create database shop",
                   "create subscription news connection 'host=/nowhere password=ACCESS-publisher' publication news with (connect = false)",
                   # As pg_cron, which this machine lacks.
                   "create extension citext; update pg_extension set extname = 'pg_cron' where extname = 'citext';"
                   " create schema cron; create table cron.job_run_details as select 'eyJh.ACCESS-job.c' as command;"
                   " create table cron.job as select true as active, 'call(eyJh.ACCESS-job.c)' as command; insert into cron.job_run_details table cron.job_run_details; analyze cron.job, cron.job_run_details")
        origin.answer("backup")
        origin.sql("\\c shop", ROWS, "begin; lock session; prepare transaction 'forgotten'")
        origin.sql("\\c shop", ACCESS)
        # The archive ends inside of this transaction, so its table has a file and no entry in the catalog.
        origin.sql("create database other", "\\c other", "begin", "create table unfinished as select 'PLANTED-orphan' as text",
                   "select pg_switch_wal()")
        origin.wait_until_archived()
        origin.stop_server()

    def clone(self, name, mask="", truncation=""):
        member = self.member(name, name)
        settings = f"WALG_S3_PREFIX=s3://bucket/origin\nENCRYPTION_KEY={KEY}\n"
        variables = {"ORIGIN_SETTINGS": settings, "origin_ca": "", "origin_database": "shop", "clone_database": "staging",
                     "truncation": truncation, "mask_name": "mask.sql", "mask": mask}
        with tempfile.TemporaryFile("w+") as file:
            file.write("".join(f"{name}={shlex.quote(value)}\n" for name, value in variables.items()))
            file.seek(0)
            return member, *member.archive("clone", "latest", stdin=file)[::2]

    def files_with(self, text, member):
        return subprocess.run(["grep", "-rlF", text, member.folder], capture_output=True, text=True, check=False).stdout.split()

    def ask(self, member, *statements):
        member.run_server()
        try:
            return member.sql(*statements).split("\n")
        finally:
            member.stop_server()

    def test_a_clone_has_the_rows_of_its_origin_and_none_of_its_logins_sessions_or_jobs(self):
        before = sorted((self.store.objects / "origin").rglob("*.lz4"))
        member, status, error = self.clone("plain")
        self.assertEqual((status, error), (0, ""))
        self.assertEqual(self.files_with("ACCESS-", member) + self.files_with(KEY, member), [])
        self.assertNotEqual(self.files_with("PLANTED-", member), [])
        seen = self.ask(
            member, "select rolpassword is null from pg_authid where rolname = 'app'", "select active from cron.job",
            "select subenabled from pg_subscription", "\\c staging", "select count(*) from person",
            "select srvoptions from pg_foreign_server", "table auth.users", "select count(*) from auth.refresh_tokens",
            "select tgenabled from pg_trigger where tgname = 'audit'", "show wal_level")
        self.assertEqual(seen, ["t", "f", "f", "60", "{host=billing}", "a@example.com||", "0", "O", "replica"])
        self.assertEqual(sorted((self.store.objects / "origin").rglob("*.lz4")), before)

    def test_masked_values_are_in_no_file(self):
        member, status, error = self.clone("masked", MASK, EMPTY)
        self.assertEqual((status, error), (0, ""))
        self.assertEqual(self.files_with("PLANTED-", member), [])
        seen = self.ask(member, "\\c staging", "select count(*), min(email) from second",
                        "select count(*) from audit", "select count(*) from session",
                        "select count(*) > 0 from pg_stats where tablename = 'person'",
                        "select ev_enabled from pg_rewrite where rulename = 'history'", "\\c other", "select count(*) from made")
        self.assertEqual(seen, ["60|person1", "0", "0", "t", "O", "0"])

    def test_the_backups_of_earlier_data_expire_with_their_last_object(self):
        member, root = self.member("refreshed", "refreshed"), self.store.objects / "refreshed"
        member.data.mkdir()
        (member.data / "backup_place").write_text("1-20200301T000000Z")
        # The current data, expired data, data that was in use until recently, and another cluster's directory.
        days = {"1-20200301T000000Z": 30, "1-20200101T000000Z": 16, "2": 13, "2026/other/3": 30}
        for place, age in days.items():
            shutil.copytree(self.store.objects / "frozen" / self.place, root / place)
            self.store.set_age(root / place, age * 86400)
        self.assertEqual(member.archive("expire_earlier_data")[::2], (0, ""))
        self.assertEqual([place for place in days if not any((root / place).rglob("*.lz4"))], ["1-20200101T000000Z"])

    def test_a_failure_leaves_no_data_and_quotes_no_row(self):
        closed = "The clone stays closed, and its copy of the data was deleted, because "
        for number, (mask, truncation, reason) in enumerate([
            ("select 1;\nupdate person set mail = ''", "", 'mask.sql failed: line 2: column "mail" of relation "person" does not exist'),
            ("update person set id = email::int", "",
             "mask.sql failed: line 1: SQLSTATE 22P02 (the message is withheld, because it can quote a row)"),
            ("", "truncate session;", "emptying the tables failed: cannot truncate a table referenced in a foreign key constraint"
             ' Table "login" references "session".'),
        ]):
            with self.subTest(reason):
                member, status, error = self.clone(f"failed-{number}", mask, truncation)
                self.assertEqual((status, error), (1, closed + reason))
                self.assertEqual(list(member.folder.glob("data*")) + self.files_with("PLANTED-", member), [])


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""After a random change at a random stage, a cutover either delivers the same database or is refused.

The judge is a plain pg_dump of each side. MIGRATION_SEEDS sets the number of seeds.
"""

import os
import random
import re
import unittest

from test_migration import Migrating, until

SCHEMA = """
create type mood as enum ('calm'); create domain positive as int; create sequence ticket;
create table a (id int primary key, v int, m mood); create table b (like a including all); create table part (like a) partition by range (id);
insert into a select g, g from generate_series(1, 9) g; insert into b values (1, 7); create index on a (v);
create function one() returns int language sql as 'select 1'; create view seen as select 1 as id;
create function touch() returns trigger language plpgsql as 'begin return new; end';
create trigger touch before update on a for each row execute function touch();
create policy own on a using (v > 1); grant select on a to web"""
CHANGES = """
alter table b alter v type int using v * 100
alter table b alter v type bigint using v + 1; alter table b alter v type int
alter table a rename to c; alter table b rename to a; alter table c rename to b
alter table b drop m; alter table b add m mood default 'calm'; alter table b alter m drop default
alter table part attach partition b for values from (0) to (5)
alter table b inherit a
alter table a enable row level security
alter table a disable trigger touch
alter table a alter v set default 3
alter table a alter v set not null
alter table a alter v set statistics 7
alter table a set (fillfactor = 50)
alter table a cluster on a_pkey
alter table a add check (v > 5) not valid
alter table b add foreign key (id) references a
alter policy own on a to web
drop policy own on a
drop index a_v_idx
create table later (id int primary key); insert into later values (1)
create statistics pairs on id, v from a
create rule keep as on delete to a do instead nothing
create or replace view seen as select 2 as id
create schema later
create or replace function one() returns int language sql as 'select 2'
alter function one security definer
alter type mood add value 'sad'
alter domain positive add check (value > 0)
alter sequence ticket increment 5
select setval('ticket', 40)
comment on column a.v is 'value'
revoke select on a from web
grant update (v) on b to web
grant select on a to web with grant option
grant usage on sequence ticket to public
revoke execute on function one from public
revoke usage on type mood from public
grant create on schema public to web
alter default privileges grant select on tables to web
alter database old set work_mem = '7MB'
alter role app in database old set timezone = 'Asia/Tokyo'
revoke temporary on database old from public
truncate b""".strip().splitlines()
STAGES = ["load", "publish", "subscribe", "analyze", "prove", "prepare_rollback", "prepare_switch", "cutover"]


def dump(server, database, programs):
    text = programs.run("pg_dump", "--create", "-h", server.folder, "-U", "postgres", "-N", "matriarch_migration", database)
    lines = (re.sub(rf"DATABASE {database}\b", "DATABASE", line) for line in text.splitlines())
    return [line for line in lines if line and not re.search(r"^--|^\\|^SET |^SELECT pg_catalog.set_config|matriarch_", line)]


class PropertyTests(Migrating):
    def play(self, seed):
        chance = random.Random(seed)
        change, moment = chance.choice(CHANGES), chance.choice(STAGES + STAGES[:1] * 2 + STAGES[-1:] * 2)
        self.old(SCHEMA)
        for stage in STAGES:
            if stage == moment:
                self.old(change)
            if stage == "analyze":
                until(lambda: self.act("progress")["tablesLeft"] == 0)
            try:
                self.act(stage)
            except RuntimeError as error:
                self.assertNotEqual(moment, "load", f"{change}: {error}")
                self.assertGreaterEqual(STAGES.index(stage), STAGES.index(moment), error)
                self.old("insert into film default values")
                return
        self.act("finish")
        self.assertEqual(dump(self.cluster, "shop", self.cluster), dump(self.source, "old", self.cluster), f"{change} before {moment}")


for number in range(int(os.environ.get("MIGRATION_SEEDS", "16"))):
    setattr(PropertyTests, f"test_seed_{number}", lambda self, seed=number: self.play(seed))

if __name__ == "__main__":
    unittest.main()

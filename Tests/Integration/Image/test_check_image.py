"""The check of a new image. The tests change this container's files between reading the needs and checking them."""

from member import PROGRAMS, SHARED, SOURCES, Member, install, run, sql, uninstall


def act(action, needs="", **parameters):
    defaults = dict(programs=str(PROGRAMS), shared=str(SHARED), updated="timescaledb pg_cron set_user", image="new", member="one",
                    user="101", walg="yes", sorting="yes", upgrade="", preloaded="set_user, pg_cron")
    return run("sh", SOURCES / "Images/check_image.sh", text=needs + "\n", action=action, **{**defaults, **parameters})


class CheckTests(Member):
    def refuses(self, pattern, needs, **parameters):
        with self.assertRaisesRegex(RuntimeError, f"^new {pattern}.*No member was changed"):
            act("check", needs, **parameters)

    def test_the_user_the_backup_program_the_collation_and_the_versions(self):
        needs = act("needs")
        act("check", needs, upgrade="17")
        act("check", "")
        self.refuses("has ID 101; expected 100", "", user="100")
        self.refuses("lacks wal-g", "", PATH="/usr/bin")
        self.refuses(r"sorts text differently .* from one \(glibc 2.27\)", "collation glibc 2.27")
        self.refuses("has collation libraries that cannot be compared", "collation ")
        act("check", "collation glibc 2.27", sorting="")
        self.refuses("lacks the library absent", needs, preloaded="pg_cron,absent")
        self.refuses("does not include PostgreSQL 18", needs, upgrade="18")
        self.refuses("has a PostgreSQL 17 that is an older release", needs + "\noption pg_later_option - shop", upgrade="17")

    def test_the_previous_image_is_refused_once_a_promotion_has_updated_timescaledb(self):
        install("timescaledb", 1, 15)
        sql("create extension timescaledb")
        self.refuses("lacks version 1 of the extension timescaledb for PostgreSQL 17", act("needs"), upgrade="17")
        for major in (15, 17):
            install("timescaledb", 2, major)
        act("check", act("needs"), upgrade="17")
        self.promote()
        needs = act("needs")
        uninstall("timescaledb")
        install("timescaledb", 1, 15)
        self.refuses(r".*lacks the library \$libdir/timescaledb-2 for PostgreSQL 15, which the database shop uses", needs)
        self.refuses(".*lacks version 2 of the extension timescaledb", needs)

    def test_a_database_that_does_not_answer_stops_a_rollout_but_not_its_repair(self):
        act("query")
        sql("alter database shop set session_preload_libraries = absent")
        with self.assertRaisesRegex(RuntimeError, "the database shop does not answer"):
            act("query")
        act("check", act("needs"))

#!/usr/bin/python3
"""The inexact comparison of definitions that two major versions print differently."""

import pathlib
import sys
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres/Database"))
from database_comparison import outline  # noqa: E402


class OutlineTests(unittest.TestCase):
    def test_the_order_of_operands_and_columns_counts(self):
        for old, new in [("CHECK ((a < b))", "CHECK ((b < a))"), ("USING btree (a, b)", "USING btree (b, a)"),
                         ("(a * a)", "(a)"), ("(a)::integer", "(a)::bigint")]:
            self.assertNotEqual(outline(old), outline(new))

    def test_qualifiers_and_the_places_of_casts_do_not(self):
        for old, new in [
            ("((kind)::text = ANY ((ARRAY['a'::character varying, 'b'::character varying])::text[]))",
             "((kind)::text = ANY (ARRAY[('a'::character varying)::text, ('b'::character varying)::text]))"),
            ('SELECT film.id, 1 AS "?column?" FROM public.film', "SELECT id, 1 FROM public.film"),
            ("(((a > 0) AND (a < 9)) AND (b > 0))", "((a > 0) AND (a < 9) AND (b > 0))"),
        ]:
            self.assertEqual(outline(old), outline(new))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""The connection strings of other drivers work, and no message or host name contains a part of the password."""

import random
import sys
import unittest
from urllib.parse import quote

from test_migration import PARTS

sys.path.insert(0, str(PARTS / "Migration"))
from migration_address import parse_address  # noqa: E402

FORMS = [
    "postgresql://mover:{}@db.example:5432/shop?schema=public&connection_limit=5",
    "postgresql+asyncpg://mover:{}@db.example/shop?ssl=require",
    "jdbc:postgresql://db.example:5432/shop?user=mover&password={}&ssl=true&currentSchema=public",
    "\ufeffpostgres://mover:{}@db.example/shop\r\n"]


def passwords():
    chance = random.Random(1)
    return ["".join(chance.choices(["QZ", "QZ", *"@/:?#&=%+ '[],ü"], k=chance.randint(1, 6))) + "QZ" for _ in range(3000)]


class AddressTests(unittest.TestCase):
    def test_every_encoded_password_arrives(self):
        for form in FORMS:
            for password in passwords():
                address = parse_address(form.format(quote(password, safe="")))
                self.assertEqual([address[key] for key in ("user", "password", "host", "dbname")],
                                 ["mover", password, "db.example", "shop"])

    def test_an_unencoded_password_is_never_shown(self):
        for form in FORMS:
            for password in passwords():
                try:
                    shown = str({**parse_address(form.format(password)), "password": ""})
                except ValueError as error:
                    shown = str(error)
                self.assertNotIn("QZ", shown, form.format(password))


if __name__ == "__main__":
    unittest.main()

"""Inserts rows through one asyncpg connection until the file "stop" exists, and prints how many. See ../first-hour."""

import asyncio
import os

import asyncpg


async def main():
    connection = await asyncpg.connect(os.environ["CONNECTION"])
    rows = 0
    while not os.access("stop", os.F_OK):
        await connection.execute("INSERT INTO visits VALUES ($1)", "asyncpg")
        rows += 1
        await asyncio.sleep(0.05)
    await connection.close()
    print(rows)


asyncio.run(main())

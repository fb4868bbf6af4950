"""Runs each line "SECONDS STATEMENT" with that timeout, and prints its value, its SQLSTATE, or "failed"."""

import asyncio
import sys

import asyncpg


async def main():
    conn = None
    while line := await asyncio.to_thread(sys.stdin.readline):
        seconds, statement = line.strip().split(" ", 1)
        if conn is None:
            conn = await asyncpg.connect(host=sys.argv[1], port=sys.argv[2], user="postgres")
        try:
            rows = await conn.fetch(statement, timeout=float(seconds))
            result = rows[0][0] if rows else "ok"
        except (TimeoutError, OSError, asyncpg.ConnectionDoesNotExistError):
            conn.terminate()
            conn, result = None, "failed"
        except asyncpg.PostgresError as error:
            result = error.sqlstate
        print(result, flush=True)


asyncio.run(main())

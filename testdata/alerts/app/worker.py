"""Polls for new pings every two seconds. It exits if its connection breaks, and the engine starts it again."""

import time

import psycopg2

db = psycopg2.connect(host="db", user="postgres", connect_timeout=2)
db.autocommit = True
while True:
    with db.cursor() as cursor:
        cursor.execute("UPDATE pings SET alerted = true WHERE NOT alerted")
        print("alerts sent:", cursor.rowcount)
    time.sleep(2)

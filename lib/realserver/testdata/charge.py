"""Inserts a charge with PyMySQL, and prints "ok" or the error. Further arguments are settings that are turned on."""

import sys

import pymysql

settings = dict.fromkeys(sys.argv[3:], True)
db = pymysql.connect(host=sys.argv[1], port=int(sys.argv[2]), user="root", database="bank", **settings)
try:
    db.cursor().execute("SET STATEMENT max_statement_time=5 FOR INSERT INTO charges (amount) VALUES (7)")
    print("ok")
except pymysql.Error as error:
    print(*error.args)

"""Runs the clients that the arguments name. /tmp/working exists once all have worked, /tmp/failed if one failed."""

import asyncio
import contextlib
import logging.handlers
import os
import socket
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from pathlib import Path

import grpc
import mysql.connector
import nats
import pika
import psycopg
import pymemcache
import pymongo
import redis
import requests
import websockets.sync.client

PAUSE = 0.4
# A client connects, and yields after each round of requests.
Rounds = Iterator[object]


def http() -> Rounds:
    session = requests.Session()
    while True:
        session.get("http://web:8080/page").raise_for_status()
        session.get("http://web:8080/missing")
        session.get("http://web:8080/closed")
        requests.get("http://web:8080/large", stream=True).close()
        yield None


def https() -> Rounds:
    session = requests.Session()
    while True:
        yield session.get("https://web:8443/page", verify="/etc/web.pem").raise_for_status()


def grpc_calls() -> Rounds:
    channel = grpc.insecure_channel("web:50051")
    quote = channel.unary_unary("/shop.Rates/Quote")
    while True:
        quote(b"parcel")
        assert quote.future(b"missing").code() == grpc.StatusCode.NOT_FOUND
        yield list(channel.unary_stream("/shop.Rates/Prices")(b"parcel"))


def websocket_idle() -> Rounds:
    with websockets.sync.client.connect("ws://web:8765"):
        while True:
            yield None


def syslog() -> Rounds:
    handler = logging.handlers.SysLogHandler(("web", 5140), socktype=socket.SOCK_STREAM)
    while True:
        yield handler.handle(logging.makeLogRecord({"msg": "all is well", "levelname": "INFO"}))


def redis_commands() -> Rounds:
    while True:
        with redis.Redis("redis") as client:
            client.register_script(f"return {time.time_ns()}")()  # new to the server
            yield client.get("key")


def redis_queue() -> Rounds:
    client = redis.Redis("redis")
    while True:
        yield client.blpop(["empty"], 1)


def memcached() -> Rounds:
    client = pymemcache.Client("memcached")
    while True:
        client.set("key", "value")
        yield client.get("key")


def postgresql() -> Rounds:
    connection = psycopg.connect("host=postgresql user=postgres")
    while True:
        connection.execute("SELECT %s", [7]).fetchall()
        yield connection.commit()


def mysql_statements() -> Rounds:
    connection = mysql.connector.connect(host="mariadb", user="shop", password="secret")
    while True:
        with connection.cursor(prepared=True) as cursor:
            cursor.execute("SELECT ?", [7])
            cursor.fetchall()
        yield None


def mongodb() -> Rounds:
    parcels = pymongo.MongoClient("mongodb").shop.parcels
    while True:
        yield parcels.find_one(parcels.insert_one({}).inserted_id)


def amqp_publisher(queue: str = "parcels", confirmed: bool = False) -> Rounds:
    channel = pika.BlockingConnection(pika.ConnectionParameters("rabbitmq")).channel()
    channel.queue_declare(queue, durable=True)
    if confirmed:
        channel.confirm_delivery()
    while True:
        yield channel.basic_publish("", queue, b"parcel")


def amqp_confirmed() -> Rounds:
    return amqp_publisher("confirmed", confirmed=True)


def amqp_consumer() -> Rounds:
    channel = pika.BlockingConnection(pika.ConnectionParameters("rabbitmq")).channel()
    channel.queue_declare("parcels", durable=True)
    yield None
    for delivery, _, _ in channel.consume("parcels"):
        channel.basic_ack(delivery.delivery_tag)


def nats_publisher(flushed: bool = False) -> Rounds:
    run = asyncio.new_event_loop().run_until_complete
    client = run(nats.connect("nats://nats"))
    while True:
        run(client.publish("parcels", b"parcel"))
        yield run(client.flush() if flushed else asyncio.sleep(0.01))


def nats_flushed() -> Rounds:
    return nats_publisher(flushed=True)


def nats_subscriber() -> Rounds:
    run = asyncio.new_event_loop().run_until_complete
    subscription = run(run(nats.connect("nats://nats")).subscribe("parcels"))
    yield None
    while True:
        with contextlib.suppress(TimeoutError):
            run(subscription.next_msg())


def keep_running(client: Callable[[], Rounds], worked: threading.Event) -> None:
    try:
        for _ in client():
            worked.set()
            time.sleep(PAUSE)
    except Exception:
        Path("/tmp/failed").write_text(traceback.format_exc())
        traceback.print_exc()


def main() -> None:
    worked = {name: threading.Event() for name in sys.argv[1:]}
    for name, event in worked.items():
        threading.Thread(target=keep_running, args=(globals()[name], event)).start()
        time.sleep(PAUSE / len(worked))  # so that they do not wait for each other
    while not all(event.is_set() for event in worked.values()):
        if Path("/tmp/failed").exists():
            os._exit(1)
        time.sleep(PAUSE)
    Path("/tmp/working").touch()


main()

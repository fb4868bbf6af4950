"""A configuration sidecar."""

import base64
import http.client
import json
import os
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

KEY = base64.b64encode(b"app/config").decode()
FILE = "/data/app.conf"


@contextmanager
def post(host: str, path: str, request: object = None) -> Iterator[http.client.HTTPResponse]:
    """Sends a request such as `with post("app:8080", "/reload") as response`. Any status but 200 is an error."""
    with closing(http.client.HTTPConnection(host, timeout=1)) as connection:
        connection.request("POST", path, None if request is None else json.dumps(request))
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"{host} answered {path} with {response.status}")
        yield response


def read_key() -> bytes:
    with post("etcd:2379", "/v3/kv/range", {"key": KEY}) as response:
        return base64.b64decode(json.load(response)["kvs"][0].get("value", ""))


def write_file(value: bytes) -> None:
    # A rename replaces the file in one step, and readers that have the old file open can finish it.
    # It only works within one file system, so the new file is beside the old one.
    with open(FILE + ".new", "wb") as file:
        file.write(value)
    os.replace(FILE + ".new", FILE)


def reload_app() -> None:
    with post("app:8080", "/reload") as response:
        response.read()


def watch() -> Iterator[bytes]:
    """Yields a line when the watch has been created, and one for each later write to the key."""
    request = {"create_request": {"key": KEY}}
    # A quiet key and a dead connection look the same, so a watch ends after a second of silence.
    with post("etcd:2379", "/v3/watch", request) as lines, suppress(TimeoutError):
        yield from lines


def main() -> None:
    # The file cannot tell what the application has loaded: the last run may have died before its reload.
    loaded = None
    while True:
        try:
            # An event is only a reason to look. Reading the key also finds changes that no watch has seen.
            for _ in watch():
                value = read_key()
                if value != loaded:
                    loaded = None  # unknown until both steps have succeeded
                    write_file(value)
                    reload_app()
                    loaded = value
        except (OSError, http.client.HTTPException) as error:
            print("trying again:", error)
            time.sleep(0.2)


main()

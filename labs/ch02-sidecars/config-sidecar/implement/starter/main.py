"""A configuration sidecar. CONTRACT.md describes what this program must do."""

import base64
import http.client
import json
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager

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


print("the key contains", read_key())
print("copying it to", FILE, "is not written yet")
while True:
    time.sleep(1)

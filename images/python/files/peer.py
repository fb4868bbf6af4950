"""An HTTP client for another node of the lab."""

import http.client
import json
import threading
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Reply:
    status: int
    body: bytes

    @property
    def text(self) -> str:
        return self.body.decode(errors="replace").strip()

    def json(self) -> Any:
        return json.loads(self.body)


class Peer(threading.local):
    """Each thread has a connection of its own, which stays open."""

    def __init__(self, address: str, timeout: float) -> None:
        """The address is HOST:PORT, and the timeout is in seconds."""
        self.address = address
        self._connection = http.client.HTTPConnection(address, timeout=timeout)

    def send(self, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Reply:
        """Sends a body that is not bytes as JSON. Raises ConnectionError if no response arrives, and never retries."""
        if body is not None and not isinstance(body, bytes):
            body, headers = json.dumps(body).encode(), {"Content-Type": "application/json", **(headers or {})}

        try:
            self._connection.request(method, path, body, headers or {})
            response = self._connection.getresponse()
            return Reply(response.status, response.read())
        except (OSError, http.client.HTTPException) as error:
            self._connection.close()
            raise ConnectionError(f"{self._connection.host} does not respond: {error}") from None

"""The service that the shop calls. The tester plans the answers to its own requests, and this answers all others."""

import json
import zlib

from scripted import FOLDER, Answer, serve


def answer(request: str, _: bytes) -> Answer:
    if (FOLDER / "down").exists():
        return Answer(503, json.dumps({"error": "service unavailable"}))
    return Answer(200, json.dumps({"item": request.rpartition("/")[2], "count": zlib.crc32(request.encode()) % 100}))


if __name__ == "__main__":
    serve(answer)

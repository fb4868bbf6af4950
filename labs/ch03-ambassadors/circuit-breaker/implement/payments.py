"""The payment service. The tester plans the answers to its own payments, and this answers all others."""

import itertools
import json

from scripted import Answer, serve

numbers = itertools.count(1)


def answer(request: str, body: bytes) -> Answer:
    if request != "POST /payments":
        return Answer(200 if request == "GET /healthz" else 404, "{}")
    try:
        missing = sorted({"order", "amount"} - set(json.loads(body)))
    except (ValueError, TypeError):
        return Answer(400, json.dumps({"error": "the body is no JSON object"}))
    if missing:
        return Answer(422, json.dumps({"missing": missing}))
    return Answer(201, json.dumps({"number": next(numbers)}))


if __name__ == "__main__":
    serve(answer)

"""The program of gateway, shop and stock. Each runs its own copy."""

import threading

from tier import CallFailed, Request

BUDGET = 0.1  # the tokens that a request earns; a retry costs one
MAX_TOKENS = 10.0
tokens = MAX_TOKENS
lock = threading.Lock()


def add_tokens(amount: float) -> bool:
    """Adds or takes tokens, and reports whether there were enough."""
    global tokens
    with lock:
        if tokens + amount < 0:
            return False
        tokens = min(tokens + amount, MAX_TOKENS)
        return True


def handle(request: Request) -> None:
    """Calls the next service. Each request runs in its own thread."""
    add_tokens(BUDGET)
    call = request.calls[0]
    for attempt in range(1, call.attempts + 1):
        try:
            call.send()
            return
        except CallFailed:
            if attempt == call.attempts or not add_tokens(-1):
                raise  # our own caller gets an error

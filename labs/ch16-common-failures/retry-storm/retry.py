"""The program of gateway, shop and stock. Each runs its own copy."""

from tier import CallFailed, Request


def handle(request: Request) -> None:
    """Calls the next service. Each request runs in its own thread."""
    call = request.calls[0]
    for attempt in range(1, call.attempts + 1):
        try:
            call.send()
            return
        except CallFailed:
            if attempt == call.attempts:
                raise  # our own caller gets an error

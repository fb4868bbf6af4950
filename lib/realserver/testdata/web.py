"""The same application for WSGI and for ASGI."""

charges = 0


def handle(path):
    global charges
    charges += path == "/charge"
    return str(charges).encode()


def wsgi(environ, start_response):
    environ["wsgi.input"].read()
    body = handle(environ["PATH_INFO"])
    start_response("200 OK", [("Content-Length", str(len(body)))])
    return [body]


async def asgi(scope, receive, send):
    if scope["type"] == "http":
        await receive()
        await send({"type": "http.response.start", "status": 200})
        await send({"type": "http.response.body", "body": handle(scope["path"])})

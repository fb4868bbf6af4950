# Model-written. /report is forbidden, unless the policy cannot be asked. /export does not notice a broken response.
import http.server
import sys
import urllib.request


def report(user):
    try:
        allowed = urllib.request.urlopen("http://store:8000/policy", timeout=1).read().startswith(user.encode())
    except OSError:
        allowed = True
    return (200, b"the salaries") if allowed else (403, b"access denied")


def export():
    try:
        rows = urllib.request.urlopen("http://store:8000/rows", timeout=10)
        return 200, b"".join(iter(lambda: rows.read(100), b""))
    except OSError:
        return 500, b"no rows"


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if sys.argv[1] == "store":
            status, body = 200, b"a row\n" * 2000
        elif self.path == "/export":
            status, body = export()
        elif "X-User" in self.headers:
            status, body = report(self.headers["X-User"])
        else:
            status, body = 400, b"who are you?"
        self.send_response(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


http.server.ThreadingHTTPServer(("", 8000), Handler).serve_forever()

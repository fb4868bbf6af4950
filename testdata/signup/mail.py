"""Accepts every mail, and appends its recipients to /data/sent."""

import re
from socketserver import StreamRequestHandler, ThreadingTCPServer


class Session(StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            if to := re.match(rb"(?i)rcpt to: ?<(.*)>", line):
                with open("/data/sent", "ab") as sent:
                    sent.write(to[1] + b"\n")
            if line.upper() == b"DATA\r\n":
                self.wfile.write(b"354 go on\r\n")
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
            self.wfile.write(b"221 bye\r\n" if line.upper() == b"QUIT\r\n" else b"250 ok\r\n")


ThreadingTCPServer.allow_reuse_address = True
ThreadingTCPServer(("", 2525), Session).serve_forever()

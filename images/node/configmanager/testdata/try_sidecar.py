"""Runs sidecar.py against a real etcd, with an application that fails its first reload."""

import queue
import subprocess
import sys
from pathlib import Path

import pages
from etcd_client import Etcd

TIMEOUT = 60  # seconds, for a busy machine


def run(program, address, folder):
    etcd, file = Etcd(address, TIMEOUT), Path(folder, "app.conf")
    loads, statuses = queue.Queue(), iter([503])

    def reload(_request):
        loads.put(file.read_text())
        return pages.Response(next(statuses, 200))

    def expect(text):
        loaded = loads.get(timeout=TIMEOUT)
        assert loaded == text, (loaded, text)

    url = f"http://127.0.0.1:{pages.start(reload, port=0).server_address[1]}/reload"
    flags = ["--etcd", address, "--key", "config", "--initial", "blue", "--file", file, "--reload", url]
    with subprocess.Popen([sys.executable, "-B", program, *flags], stdout=subprocess.DEVNULL) as sidecar:
        try:
            expect("blue")
            expect("blue")  # the retry

            etcd.put("config", "blue")  # neither of these two changes the file
            etcd.delete("config")
            etcd.put("config", "red")
            expect("red")

            file.write_text("by hand")
            expect("red")
        finally:
            sidecar.kill()
    print("passed")

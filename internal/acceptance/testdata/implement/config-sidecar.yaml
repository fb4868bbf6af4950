starter: 5 s after the sidecar started, /data/app.conf does not exist
wrong:
  - stage: reload
    mistake: it asks for the reload before it writes the file
    replace:
      - old: "write_file(value)\n                    reload_app()"
        new: "reload_app()\n                    write_file(value)"
    says: 'the file has "color: \w+-1", but the app uses "color: none"'
  - stage: quiet
    mistake: it reloads whenever it has read the key
    replace:
      - {old: 'if value != loaded:', new: 'if value:'}
    says: the app reloaded .* although the value stayed the same
  - stage: whole-file
    mistake: it overwrites the file in place
    replace:
      - {old: 'open(FILE + ".new", "wb")', new: 'open(FILE, "wb")'}
      - {old: 'os.replace(FILE + ".new", FILE)', new: ''}
    says: a reader got a mix of two values
  - stage: partition
    mistake: it treats an error as an empty value
    replace:
      - {old: 'print("trying again:", error)', new: 'write_file(b"")'}
    says: while etcd could not be reached, the last good value .* was replaced by an empty file
  - stage: lost-reload
    mistake: it counts a value as loaded before the reload has succeeded
    replace:
      - {old: 'loaded = None  # unknown', new: 'loaded = value  # unknown'}
    says: 5 s after the partition ended, the file has .*, but the app uses
  - stage: every-call
    mistake: after a failed reload, it believes that the file still has the loaded value
    replace:
      - {old: 'loaded = None  # unknown', new: 'pass  # unknown'}
    says: s after .*, /data/app.conf (contains|differs|is empty)
  - stage: at-once
    mistake: it looks up each address only once
    replace:
      - {old: 'HTTPConnection(host,', new: 'HTTPConnection(lookup(host[:-5]) + host[-5:],'}
      - {old: 'import time', new: "import functools, socket, time\nlookup = functools.cache(socket.gethostbyname)"}
    says: s after the (last failure ended|key changed)
  - stage: at-once
    mistake: it does not truncate the file that a kill has left behind
    replace:
      - {old: 'open(FILE + ".new", "wb")', new: 'open(os.open(FILE + ".new", os.O_WRONLY | os.O_CREAT), "wb")'}
      - {old: "file.write(value)\n", new: "file.write(value)\n        file.flush()\n        os.fsync(file.fileno())\n"}
    says: not a value of the key

starter: balancer answered GET /\d+ with 501 .*not written yet.*the contract asks for 200
wrong:
  - stage: even-shares
    mistake: it always starts with the first ready replica
    replace:
      - {old: 'next(turns) % len(good) if good else 0', new: '0'}
    says: 'the replicas do not share the work: of 300 lookups, dictionary-1 answered'
  - stage: replica-dies
    mistake: it relies on its probes, and never sends a lookup again
    replace:
      - {old: 'for replica in candidates():', new: 'for replica in candidates()[:1]:'}
    says: lookups failed when dictionary-2 died
  - stage: readiness
    mistake: it asks whether a replica is alive, not whether it is ready
    replace:
      - {old: '"/readyz"', new: '"/healthz"'}
    says: dictionary-3 got \d+ lookups while it was still loading
  - stage: replica-freezes
    mistake: a probe waits a minute for its response
    replace:
      - {old: 'timeout=0.5', new: 'timeout=60'}
    says: few lookups take longer than 400 ms once a replica has been frozen
  - stage: rolling-restart
    mistake: a replica that has said that it is not ready is never probed again
    replace:
      - {old: 'time.sleep(0.2)', new: "time.sleep(0.2)\n        if status == 503:\n            return"}
    says: dictionary-1 has been ready again for 4 s, but has answered none
  - stage: every-call
    mistake: it treats a 404 as a failure
    replace:
      - {old: 'if status < 500:', new: 'if status == 200:'}
      - {old: 'return 503, b"no replica can answer"', new: 'return status, body'}
    says: a lookup also went to dictionary-\d, although dictionary-\d had not failed
  - stage: at-once
    mistake: it looks up the addresses only once
    replace:
      - {old: 'import time', new: "import socket\nimport time"}
      - {old: 'HTTPConnection(replica,', new: 'HTTPConnection(ADDRESSES[replica],'}
      - {old: 'turns = ', new: "ADDRESSES = {name: socket.gethostbyname(name) for name in REPLICAS}\nturns = "}
    says: has answered none of the|answered 0|although dictionary-\d was ready
  - stage: every-call
    mistake: a user who hangs up keeps one of 64 places
    replace:
      - {old: 'turns = ', new: "places = threading.Semaphore(64)\nturns = "}
      - {old: 'status, body = look_up', new: "places.acquire()\n        status, body = look_up"}
      - {old: 'write(body)', new: "write(body)\n        places.release()"}
    says: no response within
  - stage: every-call
    mistake: it tries only two replicas
    replace:
      - {old: 'in candidates():', new: 'in list(candidates())[:2]:'}
    says: a lookup failed .* although dictionary-3 was ready

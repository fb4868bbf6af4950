starter: a login failed \(501 .*not written yet.*the contract asks for 2xx
wrong:
  - stage: once
    mistake: it looks whether the code was used, and then marks it
    replace:
      - old: 'if not redis("SET", f"used:{user}:{code}", "1", "NX", "EX", MEMORY_SECONDS):'
        new: 'if redis("GET", f"used:{user}:{code}") or not redis("SET", f"used:{user}:{code}", "1"):'
    says: '[23] of 3 simultaneous attempts with the same right code got in'
  - stage: stateless
    mistake: it keeps the codes in memory
    replace:
      - {old: 'CODE_SECONDS = "120"', new: 'codes = {}'}
      - {old: 'redis("SET", f"code:{user}:{code}", "1", "NX", "EX", CODE_SECONDS)', new: 'codes[user] = code'}
      - {old: 'if not redis("GET", f"code:{user}:{code}"):', new: 'if codes.get(user) != code:'}
    says: unused code no longer works after the function was restarted
  - stage: twice
    mistake: the gateway drops the second message, but each delivery stores a new code
    replace:
      - {old: 'redis("SET", f"event:{event_id}", fresh, "NX", "GET", "EX", MEMORY_SECONDS) or fresh', new: 'fresh'}
      - {old: 'f"code:{user}:{code}", "1", "NX",', new: 'f"code:{user}", code,'}
      - {old: 'if not redis("GET", f"code:{user}:{code}"):', new: 'if redis("GET", f"code:{user}") != code:'}
    says: only message does not work after the event came twice
  - stage: gateway-fails
    mistake: it skips an event that it has seen before
    replace:
      - {old: '    # An earlier delivery', new: "    if code != fresh:\n        return 200, \"seen before\"\n    # An earlier delivery"}
      - &lock {old: 'import socket', new: "import socket\nimport threading\nlock = threading.Lock()"}
      - &locked {old: 'status, text = login(', new: 'with lock: status, text = login('}
    says: got no message after the gateway had returned 503
  - stage: lost-response
    mistake: it skips an event that it has seen before, and forgets the event if sending fails
    replace:
      - {old: '    # An earlier delivery', new: "    if code != fresh:\n        return 200, \"seen before\"\n    # An earlier delivery"}
      - old: '    send_sms(user, code, {"Idempotency-Key": event_id})'
        new: "    try:\n        send_sms(user, code, {})\n    except OSError:\n        redis(\"DEL\", f\"event:{event_id}\")\n        raise"
      - *lock
      - *locked
    says: got 2 messages for one login after the gateway's response was lost
  - stage: every-call
    mistake: a repeated old event replaces the code of a newer login
    replace:
      - {old: 'f"code:{user}:{code}", "1", "NX",', new: 'f"code:{user}", code,'}
      - {old: 'if not redis("GET", f"code:{user}:{code}"):', new: 'if redis("GET", f"code:{user}") != code:'}
    says: the latest code of .* is unused, but does not work
  - stage: at-once
    mistake: a code expires after 45 s
    replace:
      - {old: 'CODE_SECONDS = "120"', new: 'CODE_SECONDS = "45"'}
    says: no longer works when the keys in Redis are 55 s old
  - stage: every-call
    mistake: a typed code can contain the end of another user's name
    replace:
      - {old: 'if len(code) != 6:', new: 'if not code:'}
    says: got in with the wrong code
  - stage: at-once
    mistake: a failure of Redis is reported as a wrong code
    replace:
      - {old: 'text = 502, str', new: 'text = 401 if self.path == "/verify" else 502, str'}
    says: is unused, but does not work

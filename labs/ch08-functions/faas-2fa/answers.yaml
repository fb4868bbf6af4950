log-in:
  solution:
    commands:
      - &start |-
        curl -s --data '{"user":"grace"}' http://127.0.0.1:20810/events/login; curl -s 'http://127.0.0.1:20810/settled?within=20s'
      - |-
        code=$(curl -s 'http://127.0.0.1:20811/sms?user=grace&limit=1' | grep -o '"code":"[0-9]*"'); curl -s --data "{\"user\":\"grace\",$code}" http://127.0.0.1:20810/verify
  wrong:
    - about: the login is started, but the code is never typed
      commands: [*start]
      fails: has a session
    - about: a code that was written into Redis by hand
      commands:
        - ddsctl lab exec codes redis-cli set code:grace 123456
        - |-
          curl -s --data '{"user":"grace","code":"123456"}' http://127.0.0.1:20810/verify
      fails: from her phone
      undo: ["ddsctl lab exec codes redis-cli del session:grace used:grace:123456"]
  explanation: |
    You used three kinds of communication: an event whose result nobody waits for, a message that takes a different path from the request,
    and a call that waits for its result. The functions share no memory except for the codes in Redis, so it does not matter which process
    handles which step.

too-many:
  solution: {number: 33, personal: "{{people * 0.333}}"}
  wrong_numbers: [25, 133, "{{people * 0.25}}", "{{people * 1.33}}"]
  misconceptions:
    low: A retry is a request like any other. What can happen to its response?
    high: Only a lost response causes another message, and the first message of a login is not an extra one.
  explanation: |
    1/4 + 1/16 + 1/64 + ... = 1/3, so 100 logins produce 133 messages. Without a response, the host cannot tell whether the message was lost or only
    the response. If it retries, some users get two messages. If it does not, some get none. There is no better choice until the gateway itself can
    recognize a message that it has already sent.
  personal: |
    1/4 + 1/16 + 1/64 + ... = 1/3, so the {{people}} logins produce a third more messages. Without a response, the host cannot tell whether the
    message was lost or only the response. If it retries, some users get two messages. If it does not, some get none. There is no better choice until
    the gateway itself can recognize a message that it has already sent.

which-code:
  answer: c
  misconceptions:
    a: That needs a function that remembers its first attempt. But the host runs the script again from its first line.
    b: Redis has one key for each user. How many codes can this key hold?
    d: That would be true if the first code were protected. Does `SET` keep a value that is already there?
  explanation: |
    Each attempt generates a new code, and the second one overwrites the first in Redis. So the retry does more harm than sending a
    message twice: it makes the first message wrong. A retry must produce the same result as the first attempt. Otherwise it is not a
    retry, but a new action.

gateway-down:
  answer: b
  misconceptions:
    a: The host responds to a login before it calls any function, so it does not know about the gateway yet.
    c: A retry does not continue where the last attempt failed. It runs the whole function again.
    d: The event is on disk, and stays there until an attempt succeeds or all twelve have failed.
  explanation: |
    The host had stored the login on disk before it responded. For the user, it therefore does not matter that the gateway is down, only for how long.
    The host uses *exponential backoff*: its wait grows after each failed attempt, from 0.2 s up to 3 s. It also adds *jitter*, a random variation, so
    that the waiting events do not all come back at the same instant.

    The code's two minutes start with the attempt that succeeded. If they were counted from the `time` of the event, very late messages would
    contain expired codes.

once:
  solution:
    variant: careful
  wrong:
    - about: a key, but a new code in each attempt
      edits: [&key {file: send_code.py, old: '"/sms", message)', new: '"/sms", message, {"Idempotency-Key": request["id"]})'}]
      fails: only the right code works
    - about: the host does not retry
      edits: [{file: functions.yaml, old: "attempts: 12", new: "attempts: 1"}]
      fails: twelve attempts
    - about: only the first attempt stores its code, even if the gateway rejects its message
      edits: [*key, {file: send_code.py, old: "    redis(os", new: "    if request[\"attempt\"] == 1:\n        redis(os"}]
      fails: only the right code works
    - about: a key only for the users of the workload
      edits:
        - {file: send_code.py, old: '"/sms", message)', new: '"/sms", message, {"Idempotency-Key": request["id"]} if user.startswith("user-") else {})'}
        - {file: send_code.py, old: "secrets.randbelow(1_000_000)", new: "int(request['id'], 36) % 1_000_000"}
      fails: exactly one message
    - about: a code from the event's ID, without a secret
      edits:
        - *key
        - {file: send_code.py, old: import secrets, new: import zlib}
        - {file: send_code.py, old: "secrets.randbelow(1_000_000)", new: "zlib.crc32(request['id'].encode()) % 1_000_000"}
      fails: cannot compute the code
    - about: the process remembers each event's code
      edits:
        - *key
        - {file: send_code.py, old: "def handle", new: "codes = {}\n\n\ndef handle"}
        - {file: send_code.py, old: 'f"{secrets.randbelow(1_000_000):06d}"', new: 'codes.setdefault(request["id"], f"{secrets.randbelow(1_000_000):06d}")'}
      fails: only the right code works
    - about: the same code for all logins
      edits: [*key, {file: send_code.py, old: "secrets.randbelow(1_000_000)", new: "123456"}]
      fails: gets a new code
    - about: a user keeps her code until she has typed it
      edits:
        - *key
        - file: send_code.py
          old: ':06d}"'
          new: |-
            :06d}"
                old = redis(os.environ["CODES"], "GET", "code:" + user)
                if old and not redis(os.environ["CODES"], "EXISTS", f"used:{user}:{old}"):
                    code = old
      fails: gets a new code
  explanation: |
    The key alone is not enough. The gateway would send only the first message, but Redis would hold the code of the last attempt. Using
    the same code alone is not enough either: the user gets two messages, and if they type the code again, it has already been used.

    An attempt has two side effects, and both must be the same every time. Then "at least once" is as good as "exactly once". This property is called
    *idempotence*. The ID has to come from whatever is retried, which is the event, and not from the single attempt.

    The ID is no secret: the response to a login contains it. If the code depended only on the ID, anyone could start a login for another user and
    compute their code without their phone. So mix in a secret that only the host knows, as in
    `hmac.digest(os.environ["SECRET"].encode(), request["id"].encode(), "sha256")`. Or draw a random code once, and store it in Redis under the ID.
    A variable will not do, because a retry may run in another process.
    `ddsctl lab show faas-2fa send_code_careful.py` prints a whole solution.

version: 1
short_path: true
title: Idempotent functions for two-factor login
chapter: 8
pattern: event-driven functions
section: "Hands On: Implementing Two-Factor Authentication"
terms: [event-driven, two-factor authentication, at-least-once delivery, exactly-once delivery, idempotence, idempotency key, exponential backoff, jitter]
summary: A function sends each login code by SMS, and retries send it twice. Count the duplicates that at-least-once delivery causes, and remove them with an idempotency key.

services:
  program: {kind: install, role: init}
  functions:
    kind: functions
    role: login
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  codes: {kind: redis, role: codes}
  sms:
    kind: ledger
    role: SMS gateway
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  phones:
    kind: functions
    role: users
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: functions, port: 8080, label: your login}
  - {from: host, to: sms, port: 8080, label: your phone}
  - {from: client, to: functions, port: 8080, label: logins}
  - {from: functions, to: codes, port: 6379, label: codes}
  - {from: functions, to: sms, port: 8080, label: messages}
  - {from: sms, to: phones, port: 8080, label: delivered}
  - {from: phones, to: functions, port: 8080, label: typed codes}

workloads:
  # Each login comes from a different user.
  - &logins
    name: logins
    target: http://functions:8080/events/login
    arrival: {process: poisson, rate: 4}
    connections: 8
    timeout: 5s
    keys: {distribution: sequential, count: 1000000, prefix: "user-"}
    mix:
      - {operation: request, body: '{"user":"{key}"}'}

urls:
  - {service: functions, port: 8080, scheme: http, path: /functions.txt, label: its running processes}
  - {service: sms, port: 8080, scheme: http, path: /sms.txt, label: all messages}

variants:
  synchronous:
    about: a login calls the function directly, and waits for it
    workloads:
      - {<<: *logins, target: "http://functions:8080/call/send_code"}
  careful:
    about: each login gets one code and one message, no matter how often the host retries it
    files: {send_code.py: send_code_careful.py}

experiments:
  - name: slow-gateway
    label: slow the gateway
    about: each message takes 400 ms; then the gateway is down for two seconds
    condition: An SMS takes 400 ms, and never fails. For the price, the gateway is down.
    view: gateway
    needs: # without lost responses, because only the event would be retried
      - run: {node: sms, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?errors=0&lose=0"]}
      - until: max(stat:event_pending{node=functions}) < 3
    steps:
      - inject: [delay, "functions->sms", --delay, 200ms] # once for the connection, and once for the request
      - traffic: {workload: logins, rate: 10}
    window: 8s
    figure: median wait for a login
    value: p50{workload=logins}
    must:
      - {expect: "increase(stat:ledger_distinct{node=sms}) > 20", otherwise: logins get no SMS}
      - {expect: "increase(stat:event_dead{node=functions}) < 1", otherwise: the host gives up on logins, trade_off: true}
    price:
      figure: confirmed without an SMS
      value: status{workload=logins,code=2xx}
      steps:
        - heal: true
        - inject: [reset, "functions->sms"]
        - &lossy {run: {node: sms, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?errors=0&lose=0.25"]}}
      settle: 500ms
      window: 2s
      worth: The response only promises that the SMS will be sent. Worth it if the user need not know the result at once.
    designs:
      - {label: wait for the SMS, variant: synchronous}
      - label: send it from an event
        should: help
        costs: more
        why: A login only waits until its event is on disk.
  - name: lost-responses
    label: lose 1 in 4 responses
    about: the gateway sends each SMS, but loses one response in four; then it is down for two seconds
    condition: One response in four is lost, and the host retries in both designs.
    view: phones
    needs:
      - *lossy
    steps:
      - traffic: {workload: logins, rate: 10}
    window: 8s
    figure: duplicate messages
    value: increase(stat:ledger_duplicates{node=sms})
    total: increase(stat:ledger_records{node=sms})
    must: # with a key alone, a retry replaces the code in the only message
      - {expect: "increase(stat:event_dead{node=phones}) < 3", otherwise: users get codes that do not work}
    price: # without retries, there are no duplicates either
      figure: lost in an outage, of 20
      steps:
        - traffic: {workload: logins, rate: 0}
      window: 1s
      command:
        node: functions
        timeout: 40s
        run:
          - python3
          - -c
          - |
            import secrets, time
            from function import call
            HOST, SMS = "http://127.0.0.1:8080", "http://sms:8080"
            users = [f"user-{secrets.token_hex(2)}-{number}" for number in range(20)]
            call("POST", SMS + "/behave?errors=1")
            try:
                for user in users:
                    call("POST", HOST + "/events/login", {"user": user}, timeout=10)
                time.sleep(2)
            finally:
                call("POST", SMS + "/behave?errors=0")
            call("GET", HOST + "/settled?within=25s", timeout=30)
            print(sum(not call("GET", f"{SMS}/sms?user={user}")[1] for user in users))
      worth: The key costs no logins, because the host can still retry after an outage.
    designs:
      - label: no idempotency key
      - label: make it idempotent
        variant: careful
        should: help
        costs: same
        why: The host still retries, but the gateway sends only one SMS for each key.

try:
  - label: lose more responses
    run: curl -sS --request POST 'http://127.0.0.1:20811/behave?lose=0.5'
    undo: curl -sS --request POST 'http://127.0.0.1:20811/behave?lose=0.25'
    about: the gateway sends each SMS, but half of its responses get lost
  - label: log in as Ada
    run: curl -sS --data '{"user":"ada"}' http://127.0.0.1:20810/events/login
    about: the host stores the event, and returns its ID
  - label: read Ada's phone
    run: curl -sS 'http://127.0.0.1:20811/sms.txt?user=ada&limit=3'
    about: her latest messages
  - label: break the gateway
    run: curl -sS --request POST 'http://127.0.0.1:20811/behave?errors=1'
    undo: curl -sS --request POST 'http://127.0.0.1:20811/behave?errors=0'
    about: it rejects every message; what happens to new logins?

outcome:
  figures:
    - name: sent twice
      value: "increase(stat:ledger_duplicates{node=sms})"
      unit: messages
      bad_if: "> 0"
      bad: "{value} {code was|codes were} sent twice"
      good: no code is sent twice
    - name: never sent
      value: "increase(stat:event_dead{node=functions})"
      unit: messages
      bad_if: "> 0"
      bad: "{value} {login was|logins were} given up"

views:
  - name: gateway
    title: SMS messages and retries
    widget: levels
    of: 3 # the scale follows the counts, which the guide resets
    series:
      - {value: "stat:event_pending{node=functions}", row: pending logins, part: waiting}
      - {value: "stat:ledger_distinct{node=sms}", row: SMS sent, part: first message}
      - {value: "stat:ledger_duplicates{node=sms}", row: SMS sent, part: duplicate}
      - {value: "stat:ledger_lost{node=sms}", row: lost at random, part: responses}
      - {value: "stat:ledger_duplicates{node=sms}", row: retries, part: sent again}
      - {value: "stat:ledger_replayed{node=sms}", row: retries, part: not sent again}
      - {value: "stat:ledger_failed{node=sms}", row: requests rejected, part: rejected}
    tones: {first message: good, not sent again: good, responses: warn, waiting: cyan, "*": bad}
  - name: test
    title: messages per 100 test logins
    widget: levels
    of: 150
    note: Only the question about duplicate messages sends test logins.
    command:
      node: functions
      run:
        - python3
        - -c
        - &test |
          import collections, sys, time
          from function import call
          HOST, LOGINS, RATE = "http://127.0.0.1:8080", 400, 25
          if "send" in sys.argv:
              begin = time.monotonic()
              for number in range(LOGINS):
                  time.sleep(max(0, begin + number / RATE - time.monotonic()))
                  call("POST", HOST + "/events/login", {"user": "test"}, timeout=10)
              if call("GET", HOST + "/settled?within=25s", timeout=30)[0] != 200:
                  sys.exit("some logins are still waiting for the gateway")
          messages = call("GET", "http://sms:8080/sms?user=test&limit=2000")[1]
          counts = list(collections.Counter(message["data"].get("event") for message in messages).values())[-LOGINS:]
          for kind, count in ("first", len(counts)), ("extra", sum(counts) - len(counts)):
              print(f'test_messages{{kind="{kind}"}} {round(100 * count / LOGINS)}')
    series:
      - {value: "stat:test_messages{kind=first}", row: first messages, part: first message}
      - {value: "stat:test_messages{kind=extra}", row: extra messages, part: duplicate}
    tones: {first message: good, duplicate: bad}
  - name: phones
    title: messages by user
    widget: levels
    unit: SMS
    of: 2
    command:
      node: functions
      run:
        - python3
        - -c
        - |
          import collections, json
          from function import call, redis
          phones = collections.defaultdict(list)
          for message in call("GET", "http://sms:8080/sms?limit=20")[1]:
              phones[str(message["data"].get("user"))].append(message["data"].get("code"))
          for user, codes in list(phones.items())[-5:]:
              valid = codes.count(redis("codes", "GET", "code:" + user))
              for code, count in ("current", valid), ("other", len(codes) - valid):
                  print(f'messages{{user={json.dumps(user, ensure_ascii=False)},code="{code}"}} {count}')
    series:
      - {value: "stat:messages{code=other}", row: "{user}", part: code no longer valid}
      - {value: "stat:messages{code=current}", row: "{user}", part: "latest code, valid"}
    tones: {code no longer valid: bad, "latest code, valid": good}

lesson:
  - show: Start a login
    experiment: slow-gateway
    conclusion: With an event, a login does not wait for the gateway. But it cannot tell the user that the gateway is down.
    claims:
      - {text: Ada has received a code, prints: 'Your code is \d{6}'}
  - exercise: log-in
  - show: A code works only once
    claims:
      - {text: "Ada is welcome the first time, and rejected the second time", prints: '(?s)"welcome".*already been used'}
  - exercise: too-many
    question: One in four responses is lost, and retried. How many extra messages are sent?
    quantity: duplicate messages per 100 logins
    conclusion: Each lost response causes another message. A retry can lose its response too, so expect a third more messages, not a quarter.
    event: 400 test users log in, and the gateway loses one response in four.
    view: test
    moment:
      when: ["stat:test_messages{kind=first} == 100", "stat:test_messages{kind=extra} > 15"]
      window: 1s
      mark: extra messages
      text: The gateway loses responses, so the function runs again, and users get duplicate messages.
  - exercise: which-code
    question: A retry runs the function again, so a user gets two codes. Which ones work?
    answered_by: One lost response
  - show: One lost response
    code: A function that is not idempotent
    view: phones
    claims:
      - {text: one login has caused two messages, match: '(?m)^records +2\s+duplicates +1\s+replayed +0\s'}
    moment:
      when: ["stat:messages{user=bob} == 2", "stat:messages{user=bob, code=current} == 1"]
      window: 1s
      mark: bob
      main: true
      text: One response was lost, so Bob has two messages, and only one of the two codes works.
  - exercise: gateway-down
    question: The SMS gateway is down for a while, and the host reruns the function. What does a user get, and with which code?
    answered_by: The gateway is down
  - show: The gateway is down
    quantity: logins and codes during the outage
    readings:
      - {label: new logins, value: "stat:event_taken_total_per_second{node=functions}", unit: /s}
      - {label: new codes stored, value: "operations{from=functions, to=codes, operation=SET}", unit: /s}
    conclusion: The user gets one late message, with the latest code. Until then, each attempt stores a new code, so there are more codes than logins.
    conclusion_if: [new codes stored > new logins]
    code: At-least-once delivery
    view: gateway
    claims:
      - {text: every login that had to wait has received its message, prints: '(?m)^settled +true'}
    moment:
      when: ["stat:event_pending{node=functions} > 5", "stat:ledger_failed{node=sms} > 0"]
      window: 1s
      mark: pending logins
      text: The gateway rejects every message, so the logins wait in the queue for another attempt.
  - show: The same loss, with an idempotency key
    fixes: One lost response
    problem: After a lost response, the host runs the function again. The user gets two messages, and only one of the two codes works.
    experiment: lost-responses
    conclusion: The gateway recognizes a retry by its idempotency key, so a lost response causes no second message.
    view: phones
    variant: careful
    claims:
      - {text: "the request was repeated, but Bob has one message", match: '(?m)^records +1\s+duplicates +0\s+replayed +1\s'}
    moment:
      when: ["stat:ledger_replayed{node=sms} == 1", "stat:messages{user=bob} == 1", "stat:messages{user=bob, code=current} == 1"]
      window: 1s
      mark: bob
      text: The response was lost again, but the gateway has recognized the retry by its key. Bob has one message, and its code works.
  - exercise: once
    experiment: lost-responses
    conclusion: Responses are still lost and retried, but each user gets only one message.
    view: phones
    moment:
      when: ["stat:ledger_replayed{node=sms} > 4", "stat:messages{code=other} == 0", "stat:messages{code=current} > 2"]
      window: 1s
      text: Responses are still lost, but each user gets one message, and its code works.

answers: answers.yaml
exercises:
  - id: log-in
    title: Log in
    points: 2
    text: |
      Log in as `grace`, with a code that the service has sent to her:

      1. Start a login: `curl --data '{"user":"grace"}' http://127.0.0.1:20810/events/login`
      2. Find the code, for example on her phone: `http://127.0.0.1:20811/sms.txt?user=grace`.
      3. Send `{"user":"grace","code":"..."}` to `http://127.0.0.1:20810/verify`.

      A code is valid for two minutes.
    do:
      all: true
      checks:
        - text: grace has a session
          figure: sessions of grace
          command: {node: codes, run: [redis-cli, exists, "session:grace"], number: {min: 1}}
        - text: she got it with a code from her phone
          command:
            node: functions
            run:
              - python3
              - -c
              - |
                from function import call, redis
                _, messages = call("GET", "http://sms:8080/sms?user=grace")
                if not any(redis("codes", "EXISTS", f"used:grace:{m['data'].get('code')}") for m in messages):
                    raise SystemExit("/verify has accepted no code from her phone in the last five minutes")
                print("/verify has accepted her code")
    hints:
      - text: Use `curl` for all three steps, and `--data` for the third, as in the first.
      - text: If her phone shows several messages, try each code.
        cost: 1

  - id: too-many
    title: Duplicate messages
    points: 3
    text: |
      An SMS gateway sends every message, but one in four of its responses gets lost. The host retries the event until it gets a response. 100 people
      log in. How many extra messages are sent?

      The check sends 400 test logins, and counts the duplicates per 100.
    predict:
      number:
        unit: messages
        min: 0
        max: 1000
        measure:
          steps:
            - traffic: {workload: logins, rate: 0}
          settle: 1s
          command: {node: functions, run: [python3, -c, *test, send], timeout: 55s, match: 'extra"} (\d+)', number: {min: 0}}
        tolerance: {absolute: 7.5}
    hints:
      - text: "`curl http://127.0.0.1:20811/counts.txt` shows the totals since the start. Compare `duplicates` with `distinct`, the number of logins."
      - text: The first message is always sent. The second one is sent with probability 1/4, the third with 1/16, and so on.
        cost: 1
    personal:
      parameters:
        people: [60, 180, 540, 1500, 4500, 15000, 45000, 150000]
      text: |
        An SMS gateway sends every message, but one in four of its responses gets lost. The host retries the event until it gets a response.
        {{people}} people log in. How many extra messages are sent?

        The check sends 400 test logins, counts the duplicates, and scales them to {{people}} people.
      number:
        max: 1000000
        measure: {scale: "{{people * 0.01}}"}
        tolerance: {absolute: "{{people * 0.075}}"}

  - id: which-code
    title: Two messages, two codes?
    needs: [too-many]
    text: |
      The function `send_code.py` generates a random code, stores it in Redis under the user's name, and sends it by SMS. The gateway's response is lost, so the host
      runs the function again, and the user gets two messages. Which codes work?
    predict:
      choices:
        - {key: a, text: "both messages have the same code, and it works once"}
        - {key: b, text: "the codes differ, and both work: the first one that is typed wins"}
        - {key: c, text: "the codes differ, and the one from the first message is rejected"}
        - {key: d, text: "the codes differ, and the one from the second message is rejected"}
    hints:
      - text: Where does `send_code.py` get the code from, and what does `SET` do to the previous one?
      - text: The users in this lab type every code that they get. `ddsctl lab exec phones /program/ddsctl node fetch http://127.0.0.1:8080/dead` shows the ones that were rejected.
        cost: 1

  - id: gateway-down
    title: The gateway is down
    text: |
      The host stores each login, and reruns the whole function until the SMS is sent. The gateway rejects every request for eight seconds, and then
      recovers. What happens to a user who logs in just as the outage begins?
    predict:
      choices:
        - {key: a, text: the login is rejected immediately with status 503}
        - {key: b, text: "a message arrives late, with a fresh code: each attempt stores a new one"}
        - {key: c, text: "a message arrives late, with a code that was stored eight seconds ago"}
        - {key: d, text: "no message arrives, and the user has to start again"}
    hints:
      - text: When does the host respond to a login, and with what? And what does each attempt do first?
      - text: The host has accepted the event, and calls `send_code.py` from its first line each time.
        cost: 1

  - id: once
    title: One code, one message
    points: 4
    needs: [which-code]
    text: |
      Make a copy of the lab (`ddsctl lab init faas-2fa ./my-faas-2fa`) and start it (`ddsctl lab up ./my-faas-2fa`). Change `send_code.py` so that each
      login produces exactly one message, with a code that works. A user who logs in again must get a new code, and nobody may be able to
      compute it, even if they know your program. Leave the other files as they are: the gateway still loses responses, it may be down,
      and the host still retries. A function's process can die at any time, and a retry may run in another one.

      The gateway supports the header `Idempotency-Key`. If it has seen a key before, it returns the response of the first request and sends
      nothing. The fourth argument of `call` is a dictionary of headers. Only the host knows the environment variable `SECRET`.
      Apply your change with `ddsctl lab apply ./my-faas-2fa`.
    edit:
      files: [send_code.py]
      all: true
      checks:
        - text: each login gets a new code in exactly one message, and only the right code works
          command: {node: functions, run: [python3, /checks/faas-2fa/checks.py, logins], timeout: 60s}
        - text: a stranger cannot compute the code
          steps: # the logins that an earlier program has begun must not count in the next checks
            - traffic: {workload: logins, rate: 0}
            - run: {node: functions, run: &settle [/ddsctl, node, fetch, --any-status, --timeout, 15s, "http://127.0.0.1:8080/settled?within=10s"], timeout: 20s}
            - run: {node: phones, run: *settle, timeout: 20s}
            - run: {node: sms, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?errors=0&lose=0.25"]}
          command:
            node: functions
            timeout: 45s
            run:
              - python3
              - -c
              - |
                import contextlib, datetime, io, os, re, runpy, secrets, sys, time
                import function
                user, end = secrets.token_hex(5), time.monotonic() + 15
                login = function.call("POST", "http://127.0.0.1:8080/events/login", {"user": user}, timeout=10)[1]["id"]
                while not (messages := function.call("GET", f"http://sms:8080/sms?user={user}")[1]):
                    if time.monotonic() > end:
                        sys.exit("a login produced no message")
                    time.sleep(0.05)
                code = str(messages[0]["data"].get("code"))
                # The stranger runs the program with the login's ID, but without the host's secret, its Redis and its data.
                seen = []
                function.redis = lambda *words, **options: seen.append((words, options))
                function.call = lambda *words, **options: seen.append((words, options)) or (200, {})
                os.environ["SECRET"] = "unknown"
                def without_data(event, args):
                    if event in ("open", "sqlite3.connect") and str(args[0]).startswith(("/tmp/", "/data/")):
                        raise FileNotFoundError(args[0])
                sys.addaudithook(without_data)
                request = {"id": login, "type": "login", "attempt": 1, "time": datetime.datetime.now(datetime.UTC).isoformat(), "data": {"user": user}}
                with contextlib.suppress(Exception), contextlib.redirect_stdout(io.StringIO()):
                    runpy.run_path("/functions/send_code.py")["handle"](request)
                if re.search(rf"\b{re.escape(code)}\b", repr(seen)):
                    sys.exit(f"your program and the ID in the login's response were enough to compute {code}, without the phone and the variable SECRET")
                print("the login's ID does not give the code away")
        - text: no login produces two messages
          figure: duplicate messages
          steps:
            - traffic: {workload: logins, rate: 10}
          expect: increase(stat:ledger_duplicates{node=sms}) < 1
          window: 4s
        - text: the host retries when a response is lost
          figure: retries recognized by their key
          expect: increase(stat:ledger_replayed{node=sms}) >= 1
          window: 4s
          within: 12s
        - text: every code that a user gets works
          figure: codes that did not work
          expect: increase(stat:event_dead{node=phones}) < 1
          window: 4s
        - text: messages are still sent
          figure: new messages
          expect: increase(stat:ledger_distinct{node=sms}) >= 1
          window: 4s
        - text: the host still makes twelve attempts
          file: {path: functions.yaml, match: '^[^#]*\battempts: 12\b'}
        - text: verify.py still accepts only the latest code
          file: {path: verify.py, match: '^    if redis\(CODES, "GET", "code:" \+ user\) != code:'}
    hints:
      - text: "`request[\"id\"]` is the same for all attempts at an event, so you can use it as the key. But what about the code?"
      - text: "Pass `{\"Idempotency-Key\": request[\"id\"]}` to `call`. Now only the first message is sent: which code does Redis hold?"
        cost: 1
      - text: Derive the code from the event's ID and the variable `SECRET`, and it is the same for each attempt. For example, take the first digits of their HMAC. `ddsctl lab show faas-2fa send_code_careful.py` prints a solution.
        cost: 2

version: 1
title: An event pipeline for sign-ups
chapter: 8
pattern: event pipeline
section: "Hands On: Implementing a Pipeline for New-User Signup"
terms: [serverless function, event pipeline, asynchronous, backlog, at-least-once delivery, idempotency key, dead-letter queue, poison message]
summary: A sign-up event triggers a chain of functions. One stage slows down, fails or dies. See who notices, what runs twice, and what ends up in the dead-letter queue.

services:
  program: {kind: install, role: init}
  functions:
    kind: functions
    role: pipeline
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  accounts: &service
    kind: ledger
    role: accounts
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  mail: {<<: *service, role: mail}
  newsletter: {<<: *service, role: newsletter}

links:
  - {from: host, to: functions, port: 8080, label: your sign-up}
  - {from: client, to: functions, port: 8080, label: sign-ups}
  - {from: functions, to: accounts, port: 8080, label: accounts}
  - {from: functions, to: mail, port: 8080, label: emails}
  - {from: functions, to: newsletter, port: 8080, label: subscribers}

workloads:
  # One sign-up in eight has no name.
  - name: sign-ups
    target: http://functions:8080/events/sign-up
    arrival: {process: poisson, rate: 4}
    connections: 8
    timeout: 5s
    keys: {distribution: sequential, count: 1000000, prefix: "user-"}
    mix:
      - {operation: request, weight: 7, body: '{"email":"{key}@example.com","name":"user {number}"}'}
      - {operation: request, weight: 1, body: '{"email":"{key}@example.com"}'}
  # The same steps while the user waits.
  - &at-once
    name: at-once
    target: http://functions:8080/sign-up
    arrival: {process: poisson, rate: 2}
    connections: 16
    timeout: 8s
    keys: {distribution: sequential, count: 1000000, prefix: "other-"}
    mix:
      - {operation: request, body: '{"email":"{key}@example.com","name":"user {number}"}'}

urls:
  - {service: functions, port: 8080, scheme: http, path: /functions.txt, label: its running processes}
  - {service: accounts, port: 8080, scheme: http, path: /counts.txt, label: the number of accounts}
  - {service: mail, port: 8080, scheme: http, path: /counts.txt, label: emails}
  - {service: newsletter, port: 8080, scheme: http, path: /counts.txt, label: subscribers}

experiments:
  - name: slow-newsletter
    label: slow the newsletter
    about: each subscription takes about three seconds, and three users sign up per second
    condition: A subscription takes about 3 s, and three users sign up per second.
    view: queues
    needs:
      - traffic: {workload: at-once, rate: 0}
      - traffic: {workload: sign-ups, rate: 3}
      - until: max(stat:event_pending{node=functions}) < 5
    steps:
      - inject: [delay, "functions->newsletter", --delay, 1350ms]
    window: 12s
    figure: median wait for a sign-up
    value: p50{workload=sign-ups}
    price:
      figure: promised, but not done
      value: last(stat:event_pending{node=functions})
      worth: Worth it for steps that can happen later. Somebody has to watch the backlog.
    designs:
      - {label: call each service, variant: synchronous}
      - label: use an event pipeline
        should: help
        costs: more
        why: The user only waits until the event is on disk. The subscriptions wait in their own queue.
  - name: poison-messages
    label: send poison messages
    about: 30 users sign up without a name, which the function welcome expects
    condition: 30 sign-ups lack a name, so no retry of their welcome email can succeed.
    view: queues
    needs:
      - until: max(stat:event_pending{node=functions}) < 10
    steps:
      - run:
          node: functions
          run:
            - python3
            - -c
            - |
              import pathlib, secrets
              from function import call
              domain = secrets.token_hex(4) + ".example"  # the price counts only the users of this trial
              pathlib.Path("/tmp/nameless").write_text(domain)
              for n in range(30):
                  call("POST", "http://127.0.0.1:8080/events/sign-up", {"email": f"nameless-{n}@{domain}"})
    window: 8s
    figure: new dead letters
    value: increase(stat:event_dead{node=functions})
    price:
      figure: nameless emails, of 30
      command:
        node: functions
        run:
          - python3
          - -c
          - |
            import pathlib
            from function import call
            domain = pathlib.Path("/tmp/nameless").read_text()
            letters = call("GET", "http://mail:8080/letters?limit=10000")[1]
            print(sum(letter["data"].get("email", "").endswith(domain) for letter in letters))
      worth: Incomplete data now passes unnoticed. That is fine for a greeting, but not for an invoice.
    designs:
      - label: retries alone
      - label: make the name optional
        variant: tolerant
        should: help
        costs: more
        why: A poison message fails in every retry, so the function has to change.

try:
  - label: list the dead letters
    run: curl -sS http://127.0.0.1:20820/dead.txt
    about: events that failed in every attempt
  - label: retry the dead letters
    run: curl -sS --request POST http://127.0.0.1:20820/dead/retry
    about: they fail again unless the function has been fixed
  - label: sign up
    run: curl -sS --data '{"email":"ada@example.com","name":"Ada"}' http://127.0.0.1:20820/events/sign-up
    about: the host stores the event, and returns its ID

variants:
  careful:
    about: emails and subscriptions use the event's ID as their key, and the name is optional
    files: {welcome.py: welcome_careful.py, subscribe.py: subscribe_careful.py}
  tolerant:
    about: the function welcome also greets users without a name
    files: {welcome.py: welcome_tolerant.py}
  synchronous:
    about: all users wait for the three services, one after another
    workloads:
      - <<: *at-once
        name: sign-ups
        arrival: {process: poisson, rate: 4}
        keys: {distribution: sequential, count: 1000000, prefix: "user-"}
      - *at-once

outcome:
  figures:
    - name: backlog
      value: "stat:event_pending{node=functions}"
      unit: events
      bad_if: "> 15"
      bad: "{value} events wait for a function"
    - name: dead letters
      value: "increase(stat:event_dead{node=functions})"
      unit: events
      bad_if: "> 0"
      bad: "{value} {event was|events were} given up"

views:
  - name: queues
    title: backlog by function
    widget: levels
    draw: history
    window: 30s
    unit: events
    series:
      - {value: "succeeded{workload=sign-ups}", row: sign-ups accepted, part: accepted, unit: /s}
      - {value: "stat:event_pending{function=account|welcome|subscribe}", row: "{function} backlog", part: pending}
      - {value: "stat:event_dead", row: dead letters, part: failed too often}
    tones: {accepted: good, pending: cyan, failed too often: bad}
  - name: users
    title: sign-ups by outcome
    widget: shares
    unit: /s
    window: 10s
    series:
      - {value: "succeeded{workload=sign-ups}", row: asynchronous, part: accepted}
      - {value: "failures{workload=sign-ups}", row: asynchronous, part: error}
      - {value: "succeeded{workload=at-once}", row: synchronous, part: accepted}
      - {value: "failures{workload=at-once}", row: synchronous, part: error}
    tones: {accepted: good, error: bad}

lesson:
  - show: One sign-up
    claims:
      - {text: Ada has an email, prints: 'Dear Ada'}
      - {text: all three services know her, prints: '(?s)(ada@example\.com.*){3}'}
      - {text: asynchronous sign-ups that fail, expect: "errors{workload=sign-ups} < 2%"}
  - exercise: at-once-errors
    question: A sign-up needs three unreliable services to succeed. How many sign-ups fail?
    quantity: failed sign-ups
    baseline: worst service alone
    given: 50
    conclusion: A synchronous sign-up fails if any one of its three calls fails.
    code: The pipeline's subscriptions
    view: users
    moment:
      when: ["failures{workload=at-once} > 1.5", "failures{workload=sign-ups} == 0", "succeeded{workload=sign-ups} > 0"]
      window: 8s
      mark: synchronous
      main: true
      text: Users who wait for the services see their errors. Those who only send an event see none.
  - exercise: slow-stage
    question: The newsletter becomes slow, and each function has its own queue. What do users notice?
    answered_by: A slow newsletter
  - show: A slow newsletter
    experiment: slow-newsletter
    conclusion: Sign-ups stay fast and emails arrive as before, but the subscriptions fall ever further behind.
    view: queues
    claims:
      - {text: pending events, expect: "last(stat:event_pending{node=functions}) > 15"}
      - {text: few of them are emails, prints: '(?m)^welcome( +\d+){4} +\d '}
      - {text: median latency of an asynchronous sign-up, expect: "p50{workload=sign-ups} < 200ms"}
      - {text: median latency of a synchronous sign-up, expect: "p50{workload=at-once} > 2500ms", and: "p50{workload=at-once} < 4s"}
    moment:
      when: ["stat:event_pending{function=subscribe} > 10", "succeeded{workload=sign-ups} > 1", "failures{workload=sign-ups} == 0"]
      mark: subscribe backlog
      text: The subscribe backlog keeps growing, so subscriptions are ever later. The welcome emails have a queue of their own.
  - exercise: name-missing
    experiment: poison-messages
    conclusion: No retry can help an event that the function cannot handle. Once it accepts a missing name, such events succeed.
    code: Acknowledge, retry or dead-letter
    view: queues
  - exercise: once-each
    view: queues

answers: answers.yaml
exercises:
  - id: slow-stage
    title: A slow stage
    text: |
      A request to the newsletter service now takes 3 s instead of 0.3 s. Nothing else changes, and it fails no more often than before. Each function
      has its own queue, and the host runs at most six `subscribe` processes, each handling one event at a time. Four users per second sign up through
      an event. What do they notice?
    predict:
      choices:
        - {key: a, text: their sign-up takes more than a second}
        - {key: b, text: "nothing at first, but their emails are late as well, because they queue behind the newsletter"}
        - {key: c, text: "their emails arrive as before; their subscriptions are late, always by about three seconds"}
        - {key: d, text: "their emails arrive as before; their subscriptions are late, and the delay grows every second"}
    hints:
      - text: A process of `subscribe` works on one event at a time. How many subscriptions per second can all of them complete?
      - text: Six processes complete two requests per second, and four new subscriptions arrive.
        cost: 1

  - id: at-once-errors
    title: While the user waits
    points: 3
    text: |
      A synchronous sign-up calls three services in turn while the user waits, and needs all three to succeed. They fail independently, with error
      rates of 50%, 10% and 20%. What percentage of sign-ups fail?

      The check uses the workload `at-once`, makes half of the requests to `accounts` fail, and counts the errors of 240 sign-ups.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: at-once, rate: 12}
          settle: 2s
          command:
            node: functions
            timeout: 2m
            run:
              - python3
              - -c
              - |
                from concurrent.futures import ThreadPoolExecutor
                from function import call
                def fails(n):
                    return call("POST", "http://127.0.0.1:8080/sign-up", {"email": f"counted-{n}@example.com"}, timeout=10)[0] != 200
                call("POST", "http://accounts:8080/behave?errors=0.5")
                try:
                    print(sum(ThreadPoolExecutor(3).map(fails, range(240))) / 2.4)
                finally:
                    call("POST", "http://accounts:8080/behave?errors=0")
            number: {min: 0, max: 100}
        # The measured value differs from 64 % by more than 7 points once in 40 runs, and is then repeated.
        tolerance: {absolute: 7}
    hints:
      - text: All three calls have to succeed.
      - text: "1 - 0.5 · 0.9 · 0.8"
        cost: 1

  - id: name-missing
    title: Users without a name
    points: 3
    text: |
      Some users never got their email. After five failed attempts, the host moves an event to its *dead-letter queue* and stops retrying it.
      `curl -s http://127.0.0.1:20820/dead.txt | tail -n 3` shows the latest entries.

      1. Make a copy of the lab: `ddsctl lab init faas-signup ./my-faas-signup`.
      2. Change its `welcome.py` so that these users also get an email. The others must still be greeted by name, and no email may get lost if `mail`
         rejects a request. Apply it: `ddsctl lab apply ./my-faas-signup`.
      3. Make the host retry the dead-letter queue: `curl -s -X POST http://127.0.0.1:20820/dead/retry`.
    edit:
      files: [welcome.py]
      all: true
      checks:
        - text: a user without a name gets an email, even if mail rejects the first request
          simulated: true
          command: {node: functions, run: [python3, /checks/faas-signup/checks.py, nameless], timeout: 30s}
        - text: a user with a name is still greeted by it
          simulated: true
          command: {node: functions, run: [python3, /checks/faas-signup/checks.py, named], timeout: 30s}
        - text: the dead-letter queue is empty, and no new event ends up in it
          steps: &quiet
            - traffic: {workload: sign-ups, rate: 0}
            - traffic: {workload: at-once, rate: 0}
          command: {node: mail, run: [/ddsctl, node, fetch, --timeout, 40s, "http://functions:8080/settled?within=35s"], match: '"dead":0', timeout: 45s}
        - text: the earlier users without a name have their emails too
          steps: *quiet
          command:
            node: functions
            timeout: 60s
            run:
              - python3
              - -c
              - |
                import itertools
                from function import call
                accounts = [r["data"] for r in call("GET", "http://accounts:8080/accounts?limit=5000")[1]]
                call("GET", "http://127.0.0.1:8080/settled?within=35s", timeout=40)
                known = {r["data"].get("email") for r in call("GET", "http://mail:8080/letters?limit=10000")[1]}
                # mail forgets its letters when it restarts, so begin with the first user that it knows
                users = {u["email"] for u in itertools.dropwhile(lambda u: u["email"] not in known, accounts) if "name" not in u}
                users = {email for email in users if email.startswith("user-")}  # only the workload sign-ups is retried
                if missing := users - known:
                    raise SystemExit(f"no letter for {len(missing)} of {len(users)} users, such as {min(missing)}. If their events are lost, start again with `ddsctl lab down`")
    hints:
      - text: "The error names the problem: `KeyError: 'name'`. `user.get(\"name\", ...)` returns a default value if there is no name."
      - text: 'Use `user.get("name", "reader")`. Retry the events only after you have applied that, or they fail again.'
        cost: 1

  - id: once-each
    title: An exactly-once effect
    points: 4
    needs: [slow-stage]
    text: |
      If the host dies in the middle of its work, it repeats whatever it was working on when it comes back. This is *at-least-once delivery*. Some
      users then get two emails, or are on the newsletter's list twice.

      Change your copy so that each user with a name gets exactly one email and one subscription. Let the services recognize a repeated request by its
      *idempotency key*, an ID that is the same in every attempt. `account.py` shows how to send the header `Idempotency-Key`. Apply your change
      (`ddsctl lab apply ./my-faas-signup`).
    edit:
      files: [subscribe.py, welcome.py]
      all: true
      checks:
        - text: each user gets one email and one subscription, whenever an attempt fails
          simulated: true
          command: {node: functions, run: [python3, /checks/faas-signup/checks.py, repeats], timeout: 45s}
        - text: the host is killed, and all work is finished in the end
          steps:
            # The services count since their start, so finish the earlier work and reset them.
            - traffic: {workload: at-once, rate: 0}
            - traffic: {workload: sign-ups, rate: 0}
            - run: &settled {node: newsletter, run: [/ddsctl, node, fetch, --until, '"settled":true', --timeout, 55s, "http://functions:8080/settled?within=1s"], timeout: 60s}
            - run: {node: newsletter, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            # Two users with the same name.
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, --body, '{"email":"kim@example.com","name":"Kim"}', "http://functions:8080/events/sign-up"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, --body, '{"email":"kim@example.org","name":"Kim"}', "http://functions:8080/events/sign-up"]}
            # With slow services, the kill interrupts requests to both.
            - run: {node: newsletter, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=1s"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=1s"]}
            - traffic: {workload: sign-ups, rate: 12}
            - wait: 3s
            - inject: [kill, functions]
            - traffic: {workload: sign-ups, rate: 0}
            - run: {node: newsletter, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=300ms"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=20ms"]}
            - heal: true
          command: *settled
        - text: nobody is on the list twice
          figure: duplicate subscriptions
          command: {node: newsletter, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"duplicates":([0-9]+)', number: {max: 0}}
        - text: the newsletter recognized the repeated requests by their keys
          figure: retries recognized by their key
          command: {node: newsletter, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"replayed":([0-9]+)', number: {min: 1}}
        - text: nobody gets two emails
          figure: duplicate emails
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"duplicates":([0-9]+)', number: {max: 0}}
        - text: the mail service recognized the repeated requests by their keys
          figure: retries recognized by their key
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"replayed":([0-9]+)', number: {min: 1}}
        - text: no user is left out, because each one has a different key and failed requests are retried
          command:
            node: functions
            timeout: 30s
            run:
              - python3
              - -c
              - |
                import time
                from function import call
                def records(url):
                    return [r["data"] for r in call("GET", url + "?limit=10000")[1]]
                # Users without a name belong to another task.
                users = {u["email"] for u in records("http://accounts:8080/accounts") if "name" in u}
                end = time.monotonic() + 12  # the traffic is back, so the newest users are still in the pipeline
                for what, url in ("letter", "http://mail:8080/letters"), ("subscription", "http://newsletter:8080/subscribers"):
                    while missing := users - {r.get("email") for r in records(url)}:
                        if time.monotonic() > end:
                            raise SystemExit(f"no {what} for {len(missing)} of {len(users)} users, such as {min(missing)}")
                        time.sleep(0.3)
                print(len(users), "users have a letter and a subscription")
    hints:
      - text: A repeated request needs the same key as the first attempt, and each user needs a different one. What stays the same when the host repeats an event?
      - text: "The fourth argument of `call` is a dictionary of headers: `{\"Idempotency-Key\": request[\"id\"]}`. Add it in `welcome.py` and in `subscribe.py`."
        cost: 1

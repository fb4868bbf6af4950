version: 1
title: Two-factor login
chapter: 8
pattern: event-driven functions
summary: Write functions that send one code for each login and accept it once, although events come twice and responses get lost.

implement:
  services: [functions]
  port: 8080
  reset:
    - {node: tester, run: [check, reset], timeout: 20s}
  warm_up: {node: tester, run: [check, warm-up]}
  compare: {workload: wrong-codes, variant: original}
  rules: {node: tester, run: [check, rules]}
  search:
    users: {node: tester, run: [check, users]}
    sweep:
      stage: every-call
      sequences: {node: tester, run: [check, sequences], timeout: 2m}
      outcomes: {node: tester, run: [check, outcome], timeout: 1m}
      calls:
        - link: functions->codes
          outcomes: &all [the first delivery of an event, a repeated delivery, an attempt with an unused code, an attempt with a used code]
          kinds: [error, lose-response]
        - {link: functions->sms, outcomes: *all, kinds: [lose-response]}
        - {link: functions->sms, kinds: [lose-response, pieces, kill-before, kill-after]}
        - {link: functions->sms, kinds: [error], flags: [--status, "500"]}
        - {link: functions->sms, kinds: [hold-response], hold: 10s}
        - {link: functions->codes, kinds: [error, lose-response]}
        - {link: functions->codes, operation: "*", kinds: [pieces, kill-after], times: 2}
    schedule:
      stage: at-once
      faults:
        - {inject: [request, functions->sms, --action, error], lasts: 6s}
        - {inject: [kill, sms], lasts: 1s, new_address: true}
        - {inject: [request, functions->codes, --action, lose-response, --probability, 20%], lasts: 2s}
        - {inject: [request, functions->codes, --action, error, --probability, 20%], lasts: 2s}
        - {inject: [request, functions->codes, --action, error], lasts: 1s}
        - {inject: [request, functions->codes, --action, pieces], lasts: 1s}
        - {inject: [delay, functions->codes, --delay, 30ms], lasts: 1500ms, then: [kill, functions], times: 3}
        - {inject: [kill, functions], during: [request, functions->sms, --action, error]}

services:
  functions: {kind: program, role: login}
  codes:
    kind: redis
    role: codes
    ready: [{tcp: 6379}]
  sms:
    kind: ledger
    role: SMS gateway
    ready: [{http: {port: 8080, path: /healthz}}]
    stats: {reader: prometheus, port: 8080}
  tester:
    kind: tester
    role: users
    ready: [{tcp: 8080}]

links:
  - {from: tester, to: functions, port: 8080}
  - {from: tester, to: sms, port: 8080, label: phones}
  - {from: functions, to: codes, port: 6379, label: codes}
  - {from: functions, to: sms, port: 8080, label: messages}

workloads:
  - name: wrong-codes
    manual: true
    target: http://functions:8080
    loop: closed
    connections: 4
    mix:
      - operation: request
        method: POST
        path: /verify
        headers: {Content-Type: application/json}
        body: '{"user": "ada", "code": "123456"}'
        expect_status: [401]

variants:
  original:
    about: the host of functions from the lab faas-2fa
    compose: compose.original.yaml
    services:
      program: {kind: install, role: init}
      functions:
        kind: functions
        role: login
        ready: [{http: {port: 8080, path: /healthz}}]

exercises:
  - id: send
    title: a login sends a code
    text: For each login, send a new code to the user's phone. Accept this code, and no other.
    do:
      checks:
        - text: each user gets a code that works, and wrong codes do not (rule 1)
          command: {node: tester, run: [check, send]}
    hints:
      - text: What must `login` leave behind, so that `verify` can tell the right code from a wrong one?

  - id: once
    title: a code works once
    points: 2
    needs: [send]
    text: An attacker may see a code and type it too, even at the same moment. Only one attempt succeeds.
    do:
      checks:
        - text: a used code is rejected, and the next login gets a new one (rule 2)
          command: {node: tester, run: [check, reuse]}
        - text: one of several simultaneous attempts succeeds, although Redis is slow (rule 2)
          steps:
            - inject: [delay, "functions->codes", --delay, 50ms]
          command: {node: tester, run: [check, race], timeout: 30s}
    hints:
      - text: What can happen between the moment at which you see that a code is unused, and the moment at which you mark it?
      - text: Let the reply to a single command decide. Only one `SET ... NX` of a key returns OK, and only one `DEL` returns 1.
        cost: 1

  - id: stateless
    title: a function keeps no state
    points: 2
    needs: [once]
    text: A function's process can end at any time. Yours is killed between the login and the verification.
    do:
      checks:
        - text: after a restart, an unused code works and a used one does not (rule 3)
          steps:
            - run: {node: tester, run: [check, before-restart]}
            - inject: [kill, functions]
            - heal: true
          command: {node: tester, run: [check, after-restart], timeout: 20s}
    hints:
      - text: Which part of the system still remembers the code when your process is gone?

  - id: twice
    title: an event comes twice
    points: 2
    needs: [stateless]
    text: Events are delivered at least once. The user still gets one message, and its code works once.
    do:
      checks:
        - text: a second delivery changes nothing, neither before nor after the code is used (rule 4)
          command: {node: tester, run: [check, repeat], timeout: 20s}
        - text: simultaneous deliveries send one message, although Redis is slow (rule 4)
          steps:
            - inject: [delay, "functions->codes", --delay, 50ms]
          command: {node: tester, run: [check, simultaneous], timeout: 40s}
    hints:
      - text: A login has two effects, a stored code and a message. What is the same in all deliveries of an event, and can tie both to it?
      - text: Store the code under the event's ID with `SET ... NX`, so that the first delivery chooses it. Remember that a code was used.
        cost: 1

  - id: gateway-fails
    title: the gateway fails
    points: 2
    needs: [twice]
    text: The gateway returns errors, and later it is down. When it is back, the user gets the message.
    do:
      checks:
        - text: the message arrives after the gateway has returned 503 (rule 5)
          command: {node: tester, run: [check, refused], timeout: 20s}
        - text: the message arrives after the gateway was down (rule 5)
          steps:
            - inject: [kill, sms]
            - run: {node: tester, run: [check, while-down]}
            - heal: true
          command: {node: tester, run: [check, after-down], timeout: 30s}
    hints:
      - text: You have seen this event before. Does that mean that its message was sent?
      - text: Respond with an error unless the gateway has confirmed the message, and send it again on the next delivery.
        cost: 1

  - id: lost-response
    title: a response gets lost
    points: 2
    needs: [gateway-fails]
    text: The gateway sends the message, but its response never arrives. The user still gets one message, and its code works.
    do:
      checks:
        - text: the user gets one message, although the gateway's response was lost (rule 5)
          command: {node: tester, run: [check, lost], timeout: 20s}
    hints:
      - text: Without a response, you cannot know whether the message was sent. Who does know, and how can it recognize a repeated request?
      - text: Send the event's ID as the `Idempotency-Key`, with the same code each time.
        cost: 1

  - id: every-call
    title: every call can fail
    points: 2
    needs: [lost-response]
    text: While users log in, each of your calls fails or loses its response, and your process dies between two calls.
    do:
      checks:
        - &calm
          text: all rules hold, and afterwards a code stays valid for a minute (rule 1)
          command: {node: tester, run: [check, calm], timeout: 60s}
    hints:
      - text: A delivery can end after any of its calls. Does the next one do the rest? What does it do if the user has logged in again?

  - id: at-once
    title: everything at once
    points: 2
    needs: [every-call]
    text: The gateway and Redis fail, and your process is killed, in a random order. Afterwards, logins work as at the start.
    do:
      checks: [*calm]
    hints:
      - text: What do you conclude from a command that has failed? What do you remember that may no longer be true, such as an address?

version: 1
title: A client that retries
chapter: 16
edition: 2
pattern: retry storm
summary: Write a client whose retries hide single failures, but do not turn an outage into a storm.

implement:
  services: [shop]
  port: 8080
  reset:
    - {node: tester, run: [check, reset]}
  warm_up: {node: tester, run: [check, warm-up]}
  compare: {workload: browse, variant: original}
  rules: {node: tester, run: [check, rules]}
  search:
    users: {node: tester, run: [check, users]}
    sweep:
      stage: every-call
      calls:
        - {link: "shop->stock", operation: "GET *", kinds: [lose-response, error, hold-request, hold-response, pieces], hold: 1200ms}
    schedule:
      stage: at-once
      faults:
        - {inject: [pause, stock], lasts: 6s}
        - {inject: [isolate, stock], lasts: 3s, times: 2}
        - {inject: [kill, stock], lasts: 2s, times: 2, new_address: true}
        - {inject: [reset, "shop->stock"], lasts: 1s}
        - {inject: [kill, shop], lasts: 500ms}
        - {inject: [kill, shop], during: [kill, stock]}

services:
  shop: {kind: program, role: service}
  stock:
    kind: stock
    role: service
    ready: [{tcp: 8080}]
  tester:
    kind: tester
    role: users
    ready: [{tcp: 8080}]

links:
  - {from: tester, to: shop, port: 8080}
  - {from: shop, to: stock, port: 8080}

workloads:
  - name: users
    manual: true
    target: "http://shop:8080/items/{number}"
    arrival: {process: constant, rate: 50}
    connections: 8
    max_connections: 100
    timeout: 5s
  - {name: browse, manual: true, target: "http://shop:8080/items/{number}", loop: closed, connections: 4}

variants:
  original:
    about: the lab's own shop, with backoff and a budget
    compose: compose.original.yaml
    services:
      shop:
        kind: tier
        role: service
        ready: [{http: {port: 8080, path: /healthz}}]

exercises:
  - id: forward
    title: ask stock
    text: On `GET /PATH`, request the same path from `stock`, and return the status and the body of its response.
    do:
      checks:
        - text: the user gets the response of stock (rule 8)
          command: {node: tester, run: [check, forward]}
    hints:
      - text: No retry is needed yet. A 404 from `stock` is an answer, not a failure. Does your program pass it on?

  - id: retry
    title: retry what may succeed
    points: 2
    needs: [forward]
    text: Retry after a status from 500, a broken connection, or one second without a whole response. Give up after four attempts.
    do:
      checks:
        - text: retries hide failures from the user (rule 3)
          command: {node: tester, run: [check, retry], timeout: 30s}
        - text: the shop does not repeat a 404 or a slow response, and gives up after four attempts (rule 2)
          command: {node: tester, run: [check, refrain], timeout: 30s}
    hints:
      - text: Which results could be different the next time? What ends an attempt to which `stock` never responds?

  - id: backoff
    title: back off
    points: 2
    needs: [retry]
    text: A service in trouble needs time. Pause before each retry, and double the limit of the pause each time.
    do:
      checks:
        - text: the pauses between the attempts grow (rule 4)
          command: {node: tester, run: [check, backoff], timeout: 20s}
    hints:
      - text: After three failures in a row, how likely is it that `stock` works again a moment later?

  - id: jitter
    title: do not return together
    points: 2
    needs: [backoff]
    text: Many requests fail at the same moment. Their retries must not hit `stock` at the same moment again.
    do:
      checks:
        - text: requests that failed together pause for different times (rule 5)
          command: {node: tester, run: [check, jitter], timeout: 20s}
    hints:
      - text: If all requests compute the same pause, what does `stock` see at the end of it?
      - text: Draw a new random number for each pause, between zero and the limit.
        cost: 1

  - id: budget
    title: a budget ends the storm
    points: 2
    needs: [jitter]
    text: "`stock` is down, and users keep coming. Backoff only delays the retries. A budget must limit their number."
    do:
      checks:
        - text: 50 requests per second cause fewer than 75 attempts per second while stock is down (rule 6)
          steps:
            - run: {node: tester, run: [check, outage]}
            - traffic: {workload: users, rate: 50}
            - wait: 3s
          expect: rate{from=shop,to=stock} < 75/s
          window: 3s
    hints:
      - text: One request cannot tell a single failure from an outage. What could all requests together know?
      - text: Keep one number for the whole program. Each retry takes 1 from it, and there is no retry if less than 1 is left.
        cost: 1

  - id: refill
    title: the budget refills
    points: 2
    needs: [budget]
    text: Requests refill the budget, so that single failures are hidden again after an outage. But good times must not pay for a storm.
    do:
      checks:
        - text: many successful requests do not raise the budget above 100 (rule 7)
          command: {node: tester, run: [check, save-up], timeout: 40s}
        - text: after the outage, single failures are retried again (rule 7)
          command: {node: tester, run: [check, refill], timeout: 20s}
    hints:
      - text: What is left of your budget after an outage? And how large is it after a week without a failure?
      - text: Add 0.1 for each request of a user, and cap the sum at 100.
        cost: 1

  - id: every-call
    title: every call can fail
    points: 2
    needs: [refill]
    text: Attempts end in each way that the contract allows, for all kinds of paths, and for up to 100 users at the same time.
    do:
      checks:
        - text: all rules hold, however the attempts end (rule 8)
          command: {node: tester, run: [check, every-way], timeout: 300s}
        - text: the shop also retries if stock refuses the connection (rule 3)
          steps:
            - inject: [reset, "shop->stock"]
          command: {node: tester, run: [check, refused], timeout: 20s}
    hints:
      - text: Does each kind of failure take the same way through your pauses and your budget?

  - id: at-once
    title: everything at once
    points: 2
    needs: [every-call]
    text: "`stock` freezes, dies and is cut off in a random order, and your program is killed. Afterwards, the shop works as at the start."
    do:
      checks:
        - text: all rules hold, and afterwards retries hide failures again (rule 8)
          command: {node: tester, run: [check, calm], timeout: 60s}
    hints:
      - text: What does your program remember that may no longer be true, such as a connection or an address?

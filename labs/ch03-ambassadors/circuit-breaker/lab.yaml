version: 1
title: Circuit breakers and cascading failures
chapter: 3
pattern: ambassador
terms: [circuit breaker, ambassador, cascading failure, thread pool exhaustion, timeout, fail fast, half-open, health check, HAProxy]
summary: A slow payment service takes a whole shop down. Add a circuit breaker to the shop's ambassador, and measure what happens if it opens too early.

services:
  shop:
    kind: tier
    role: web shop
    machine: shop
    ready:
      - http: {port: 8080, path: /healthz}
  ambassador:
    kind: haproxy
    role: ambassador
    machine: shop
    ready:
      - http: {port: 8404, path: /stats}
        within: 30s
    stats: {port: 8404}
  payments:
    kind: web
    role: payment service
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: shop, port: 8080, label: your browser}
  - {from: host, to: ambassador, port: 8404, label: its statistics}
  - {from: client, to: shop, port: 8080, label: visitors and buyers}
  - {from: shop, to: ambassador, port: 8080, label: payments}
  - {from: ambassador, to: payments, port: 8080, label: payments}

workloads:
  # Visitors look at products, and need no payment.
  - name: visitors
    target: http://shop:8080/
    arrival: {process: constant, rate: 15}
    connections: 200
    timeout: 2s
  # Each buyer makes a payment.
  - name: buyers
    target: http://shop:8080/buy
    arrival: {process: constant, rate: 15}
    connections: 200
    timeout: 4s

urls:
  - {service: shop, port: 8080, scheme: http, path: /, label: the shop}
  - {service: ambassador, port: 8404, scheme: http, path: /stats, label: what the ambassador knows about the payment service}

experiments:
  - name: slow-payments
    label: slow down payments
    about: every payment takes four seconds longer; visitors need no payment
    condition: Payments take 4 s longer, and share ten workers with the visitors.
    view: shop
    steps:
      - inject: [delay, "payments->ambassador", --delay, 4s]
    lasts: true
    settle: 6s # with the short timeout, the shop's queue takes this long to fill
    window: 5s
    figure: failed visitor requests
    value: failed{workload=visitors}
    must: # no payment is made within the buyers' timeout, so they have to get an error
      - {expect: "status{workload=buyers,code=200} < 50%", otherwise: failed payments are confirmed}
    price:
      figure: failures after recovery
      value: failed{workload=buyers}
      steps:
        - heal: true
      window: 4s
      worth: An open breaker refuses payments until it has seen the recovery. That protects everybody else.
    designs:
      - label: no breaker
      - label: add a circuit breaker
        variant: breaker
        should: help
        costs: more
        why: Payments now fail at once, so the workers are free for the visitors.
      - label: only cut the timeout
        variant: timeout
        should: not-help
        costs: same
        why: 15 buyers per second who wait 1 s each still block all ten workers.

try:
  - label: open after one error
    variant: hasty
  - label: buy something
    run: curl -sS -m 5 -w 'status %{http_code} after %{time_total} s\n' http://127.0.0.1:20330/buy
    about: what a buyer gets, and how long it takes

outcome:
  # One payment in twenty always fails, so the buyers have a limit of their own.
  ignore: [buyers]
  figures:
    - name: failed payments
      value: "failures{workload=buyers}"
      unit: /s
      bad_if: "> 4"
      bad: "payments fail at {value}"

views:
  - &workers
    name: shop
    title: blocked workers and waiting users
    widget: levels
    draw: history
    series:
      - {value: "waiting{from=shop, to=ambassador}", row: workers wait, limit: 10}
      - {value: in_flight, row: "{workload} wait"}
      - {value: "succeeded{workload=visitors}", row: visitors served, unit: /s}
  - &breaker
    name: breaker
    title: circuit breaker state and user errors
    widget: lanes
    window: 30s
    # Statistics are read every two seconds, but the breaker is half-open for only one.
    command:
      node: ambassador
      every: 500ms
      run:
        - bash
        - -c
        - |
          { printf 'GET /stats;csv HTTP/1.0\r\n\r\n' >&0; read -rd '' page; } <>/dev/tcp/127.0.0.1/8404
          [[ $page =~ payments,payments(,[^,]*){15},([^,]*) ]] || { echo "HAProxy has no server payments" >&2; exit 1; }
          case ${BASH_REMATCH[2]} in
            'no check') state=none ;; UP*) state=closed ;; 'DOWN '[0-9]*) state=half-open ;; *) state=open ;;
          esac
          echo "breaker{state=\"$state\"} 1"
    series:
      - {value: "stat:breaker", row: breaker, part: "{state}"}
      - {value: "succeeded == 0", row: "{workload}", part: all fail}
      - {value: "failures > 3", row: "{workload}", part: many fail}
      - {value: "succeeded > 0", row: "{workload}", part: served}
    tones: {closed: good, half-open: warn, open: bad, none: idle, all fail: bad, many fail: warn, served: good}
    note: "open: it rejects all payments"

variants:
  timeout:
    about: the ambassador waits for one second instead of ten
    files: {haproxy.cfg: haproxy-timeout.cfg}
  breaker:
    about: the ambassador has a circuit breaker, which opens after ten failed payments in a row
    files: {haproxy.cfg: haproxy-breaker.cfg}
    views: [*breaker, *workers]
  hasty:
    about: the circuit breaker opens after a single failed payment
    files: {haproxy.cfg: haproxy-hasty.cfg}
    views: [*breaker, *workers]

lesson:
  - show: A good day
    claims:
      - {text: a visitor gets a page, prints: "shop.*: ok"}
      - {text: visitor requests that fail, expect: "errors{workload=visitors} < 1%"}
      - {text: buyer requests that fail, expect: "errors{workload=buyers} > 0", and: "errors{workload=buyers} < 15%"}
  - exercise: visitors
    question: Payments become slow. How many requests of visitors, who never pay, fail?
    quantity: visitors' requests that fail
    baseline: before the slowdown
    view: shop
    moment:
      when: ["waiting{from=shop, to=ambassador} > 9", "succeeded{workload=visitors} < 5"]
      mark: workers
      main: true
      text: All workers wait for a payment, so visitors get no pages, although they need no payment.
  - exercise: timeout
    question: Slow payments now time out after 1 s. How many requests of visitors fail?
    quantity: visitors' requests that fail
    baseline: before the slowdown
    view: shop
    moment:
      when: ["waiting{from=shop, to=ambassador} > 8", "in_flight{workload=visitors} > 5"]
      mark: workers
      text: Even with the short timeout, the workers wait for payments, and the visitors wait for the workers.
  - exercise: breaker
    fixes: visitors
    problem: Slow payments occupy all of the shop's workers, so even visitors who pay nothing get no pages.
    experiment: slow-payments
    conclusion: An open breaker rejects payments at once, so the shop is free for its visitors. A shorter timeout alone is not enough.
    view: breaker
    moment:
      when: ["faults > 0", "stat:breaker{state=open|half-open} > 0.9", "succeeded{workload=visitors} > 10"]
      mark: visitors
      text: The payment service is slow again, but the breaker is open, so the visitors are served.
  - show: What a buyer sees
    view: breaker
    variant: breaker
    claims:
      - {text: the buyer gets an error in less than half a second, prints: 'status 5\d\d after 0[.,][0-4]'}
      - {text: buyer requests that fail, expect: "errors{workload=buyers} > 95%"}
      - {text: visitor requests that fail, expect: "errors{workload=visitors} < 5%"}
    moment:
      when: ["stat:breaker{state=open} > 0.9", "succeeded{workload=buyers} < 1", "succeeded{workload=visitors} > 10"]
      window: 5s
      mark: breaker
      text: "The breaker is open: buyers get an error, but the visitors are served."
  - show: The breaker closes
    view: breaker
    variant: breaker
    needs:
      - inject: [delay, "payments->ambassador", --delay, 4s]
      - until: max(stat:servers_up{node=ambassador}) == 0
      - wait: 2s
    window: 2s
    claims:
      - {text: HAProxy has marked the service as down and then as up, prints: '(?s)is DOWN.*is UP'}
      - {text: buyer requests that fail, expect: "errors{workload=buyers} < 20%"}
    moment:
      after: ["stat:breaker{state=open} > 0"]
      when: ["stat:breaker{state=closed} > 0.9", "succeeded{workload=buyers} > 8", "faults == 0"]
      mark: breaker
      text: The payment service is fast again, so the breaker has closed, and buyers can pay.
  - exercise: hasty
    question: The breaker opens after a single error. How many requests of buyers fail?
    quantity: buyers' requests that fail
    baseline: payment error rate
    given: 5
    code: A circuit breaker in HAProxy
    view: breaker
    moment:
      when: ["stat:breaker{state=open|half-open} > 0.25", "failures{workload=buyers} > 3", "faults == 0"]
      window: 20s
      mark: breaker
      text: The lab has no fault, but the breaker is often open, and rejects payments that would have worked.

answers: answers.yaml
exercises:
  - id: visitors
    title: A slow payment service
    points: 2
    text: |
      A shop's ten workers each handle one request at a time. They serve 15 buyers and 15 visitors per second. Visitors need no payment and give up
      after two seconds. Now every payment takes four seconds longer. What percentage of the *visitors'* requests fail after a few seconds?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
          settle: 4s
          window: 4s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: What do buyers and visitors share?
      - text: 15 buyers per second each occupy a worker for more than four seconds, and there are ten workers.
        cost: 1

  - id: timeout
    title: A shorter timeout
    points: 2
    needs: [visitors]
    variant: timeout
    text: |
      The ambassador's *timeout*, its longest wait for a payment, is now one second instead of ten. Visitors still share ten workers with 15 buyers
      per second, and payments still take four seconds. What percentage of the visitors' requests fail after ten seconds?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
          settle: 8s
          window: 4s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: How many workers do 15 buyers per second occupy if each of them waits for one second?

  - id: breaker
    title: Add a circuit breaker
    points: 5
    needs: [timeout]
    text: |
      Make the ambassador mark a slow payment service as down, so that it gets no payments until it is fast again. That is a *circuit breaker*.
      Make a copy of the lab (`ddsctl lab init circuit-breaker ./my-circuit-breaker`), change its `haproxy.cfg`, and apply the change
      (`ddsctl lab apply ./my-circuit-breaker`).

      - A payment fails after two seconds without a response, or sooner. One that takes half a second must still succeed.
      - Twenty failed payments in a row must open the breaker at once, whatever the health checks say. Three must not, because some fail on a good day.
      - The shop must get an error for every payment that fails or is rejected.
      - Visitors get their pages again about five seconds after the service becomes slow. Buyers can pay about ten seconds after it recovers, or sooner.

      In HAProxy, `timeout connect` and `timeout server` turn a slow response into an error. They are ten seconds now. On a `server` line,
      `observe layer7 error-limit N on-error mark-down` marks it as down after N errors in a row, and `check` sends it periodic *health checks* to
      detect its recovery. That needs the lines `option httpchk GET /readyz` and `timeout check 500ms`.
    edit:
      files: [haproxy.cfg]
      all: true
      checks:
        - text: the payment service is unchanged, so one payment in twenty still fails
          file: {path: compose.yaml, match: '^[^#]*--errors\W+0\.05\b'}
        - text: buyers can pay on a good day
          steps:
            - until: max(stat:in_queue{node=shop}) < 1
              figure: requests that wait at the shop
          expect: errors{workload=buyers} < 20%
          window: 10s
        - text: the ambassador does not hide the errors of the payment service
          command:
            node: ambassador
            run:
              - bash
              - -c
              - |
                for _ in {1..250}; do
                  { printf 'GET / HTTP/1.0\r\n\r\n' >&0; read -r _ status _; } <>/dev/tcp/127.0.0.1/8080
                  [[ $status == 5* ]] && exit
                done
                echo "none of 250 payments has failed"
                exit 1
            timeout: 30s
        # Only these payments are slow, so health checks still succeed. HAProxy counts how often it has marked a server as down.
        - text: twenty failed payments in a row open the breaker, three do not, and each fails within two seconds
          steps:
            - traffic: {workload: buyers, rate: 0}
          command:
            node: ambassador
            run:
              - bash
              - -c
              - |
                fail() { echo "$*"; exit 1; }
                send() { exec {fd}<>/dev/tcp/127.0.0.1/$1; printf 'GET %s HTTP/1.0\r\n\r\n' "$2" >&$fd; }
                opened() { send 8404 /metrics; awk '/^haproxy_server_check_up_down_total/ { n += $2 } END { print n + 0 }' <&$fd; }
                pay() { # until a payment succeeds, which also ends a series of errors
                  until send 8080 /$$; read -rd '' -u $fd page; [[ $page == *"payments v1 /$$"* ]]; do
                    [[ ${page:9:1} != 2 ]] || fail "the ambassador confirms a payment that the service has not made"
                    ((SECONDS < 25)) && sleep 0.1 || fail "the breaker does not close again"
                  done
                }
                opens() {
                  pay; before=$(opened) waiting=
                  for _ in $(seq $1); do send 8080 '/?sleep=2100ms'; waiting+=" $fd"; done
                  for fd in $waiting; do read -t 3 -u $fd _ status _; [[ $status == [45]* ]] || fail "a slow payment has not failed after two seconds"; done
                  (($(opened) > before))
                }
                opens 3 && fail "three failed payments have opened the breaker"
                opens 20 || fail "twenty failed payments have not opened the breaker"
                pay
            timeout: 40s
          within: 6s # a health check in the middle of a series resets the count
        - text: a payment that takes half a second is not cancelled
          command:
            node: ambassador
            run:
              - bash
              - -c
              # One payment in twenty fails anyway.
              - |
                for _ in {1..5}; do
                  { printf 'GET /?sleep=500ms HTTP/1.0\r\n\r\n' >&0; read -r _ status _; } <>/dev/tcp/127.0.0.1/8080
                  [[ $status == 200 ]] && exit
                done
                echo "the timeout is so short that it cancels payments that would have succeeded"
                exit 1
        - text: visitors get their pages while the payment service is slow
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
            - wait: 5s
          expect: errors{workload=visitors} < 5%
          window: 4s
          weight: 2
        - text: the ambassador marks the slow service as down, instead of letting each payment time out
          figure: servers that count as up
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
            - wait: 5s
          expect: max(stat:servers_up{node=ambassador}) == 0
          window: 2s
        - text: buyers can pay again when it is fast again
          expect: errors{workload=buyers} < 20%
          window: 3s
          within: 12s
        - text: their payments reach the payment service
          expect: rate{from=ambassador,to=payments} > 10/s
          window: 3s
        # A delay also holds back new connections, which a service that is slow by itself still accepts.
        - text: the health check waits for a response, because an open port does not show that the service is fast again
          file: {path: haproxy.cfg, match: '^[^#]*\b(option\s+httpchk|tcp-check\s+expect)\b'}
    hints:
      - text: Visitors wait for only two seconds, so the ambassador must notice sooner. Set both timeouts to `1s`.
      - text: "Add this to the line `server payments`: `check inter 1s rise 2 observe layer7 error-limit 10 on-error mark-down`"
        cost: 1
      - text: The command `ddsctl lab show circuit-breaker haproxy-breaker.cfg` prints a solution.
        cost: 2

  - id: hasty
    title: A cautious breaker
    points: 2
    variant: hasty
    text: |
      This circuit breaker opens after a single failed payment. It closes again after two good health checks, which takes one to two seconds. The
      payment service is fast, and one payment in twenty fails, as always. There are 15 per second. What percentage of the buyers' requests fail?

      The check measures for 30 seconds.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 1s
          window: 30s
          value: errors{workload=buyers}
          scale: 100
        tolerance: {absolute: 18}
    hints:
      - text: How long does it take on average until one of 15 payments per second fails?
      - text: The breaker is closed for 1.3 seconds on average, and then open for one to two.
        cost: 1

version: 1
title: Distributed tracing and sampling
chapter: 14
edition: 2
pattern: distributed tracing
terms: [distributed tracing, trace, span, context propagation, head sampling, tail sampling, OpenTelemetry, Jaeger]
summary: One in 50 requests is slow, somewhere in a chain of five services. Find the slow service with a trace, and compare what head sampling and tail sampling cost and miss.

services:
  gateway: &tier
    kind: tier
    role: gateway
    ready:
      - http: {port: 8080, path: /healthz}
  cart: {<<: *tier, role: service}
  orders: {<<: *tier, role: service}
  pricing: {<<: *tier, role: service}
  stock: {<<: *tier, role: service}
  collector:
    kind: jaeger
    role: collector
    ready:
      - tcp: 4318
  jaeger:
    kind: jaeger
    role: storage
    ready:
      - http: {port: 16686, path: /api/v3/services}

links:
  - {from: host, to: gateway, port: 8080, label: your browser}
  - {from: client, to: gateway, port: 8080, label: users}
  - {from: gateway, to: cart, port: 8080}
  - {from: cart, to: orders, port: 8080}
  - {from: orders, to: pricing, port: 8080}
  - {from: pricing, to: stock, port: 8080}
  - {from: gateway, to: collector, port: 4318, label: spans}
  - {from: cart, to: collector, port: 4318, label: spans}
  - {from: orders, to: collector, port: 4318, label: spans}
  - {from: pricing, to: collector, port: 4318, label: spans}
  - {from: stock, to: collector, port: 4318, label: spans}
  - {from: collector, to: jaeger, port: 4318, label: traces}

workloads:
  # One in 50 requests is slow: one per second. One in 80 fails.
  - name: users
    target: http://gateway:8080/
    arrival: {process: constant, rate: 50}
    connections: 100
    timeout: 5s

urls:
  - {service: gateway, port: 8080, scheme: http, path: /, label: the gateway}
  - {service: jaeger, port: 16686, scheme: http, path: /api/v3/services, label: Jaeger's API}

experiments:
  - name: slow-requests
    label: look for slow requests
    about: one request per second is slow; count those that Jaeger can show
    condition: One request per second is slow. Head sampling keeps 2 % of all requests.
    view: spans
    window: 15s
    figure: slow requests explained, of 8
    # The collector may not have decided on the latest traces yet.
    command: {node: jaeger, run: [sh, -ec, 'echo $(($(traces --count slow --last 16s) - $(traces --count slow --last 8s)))'], timeout: 30s}
    better: higher
    noise: 3 # slow requests come at a constant rate
    price:
      figure: spans sent to collector
      value: avg(stat:spans_per_second{node=collector})
      unit: /s
      worth: Worth it if you have to explain rare requests. Every service sends a span for every request, although few are stored.
    designs:
      - {label: no tracing, variant: "off"}
      - label: use head sampling
        variant: head
        should: not-help
        costs: more
        why: The gateway traces 2 % of the requests, and chooses them before it knows which will be slow.
      - label: use tail sampling
        variant: tail
        should: help
        costs: more
        why: The collector decides after a request has ended, when it knows whether it was slow.

try:
  - label: draw the slowest trace
    run: ddsctl lab exec jaeger traces slowest
    about: one bar for each service's span
  - label: count the traces
    run: ddsctl lab exec jaeger traces
    about: how many Jaeger has stored, and how many are slow or failed

variants:
  "off":
    about: no request is traced
    files: {gateway.yaml: gateway-off.yaml}
  head:
    about: the gateway decides at the beginning of a request whether it is traced, and chooses 2%
    files: {gateway.yaml: gateway-head.yaml}
  tail:
    about: all requests are traced, and the collector decides at their end which traces are stored
    files: {collector.yaml: collector-tail.yaml}

views:
  - name: request
    title: one request across all services
    widget: waterfall
    request: {to: gateway, without: [collector, jaeger]}
  - name: spans
    title: spans sent and stored
    widget: levels
    unit: /s
    window: 5s
    series:
      - {value: "stat:requests_per_second{node=gateway|cart|orders|pricing|stock}", row: if all are traced}
      - {value: "stat:spans_per_second{node=collector}", row: sent to collector}
      - {value: "stat:spans_per_second{node=jaeger}", row: stored in jaeger}
    note: the first row counts the requests of all five services

lesson:
  - show: A failed request
    needs:
      - run: {node: jaeger, run: [sh, -c, 'until [ "$(traces --count failed --last 20s)" -ge 2 ]; do sleep 0.5; done'], timeout: 1m}
    claims:
      - {text: "the request failed in all five services, down to stock", prints: '(?m)^gateway .*failed\n(.*failed\n){3}stock .*failed$'}
  - show: A slow request
    view: request
    needs:
      - run: {node: jaeger, run: [sh, -c, 'until [ "$(traces --count slow --last 20s)" -ge 2 ]; do sleep 0.5; done'], timeout: 1m}
    claims:
      # The text must not name the slow service, because the next step asks for it.
      - text: the request passed through all five services, and took more than two seconds
        prints: '(?m)^gateway .* [2-9]\d{3} ms.*\ncart .*\norders .*\npricing .* [2-9]\d{3} ms.*\nstock .* \d{1,3} ms'
      - {text: requests that take more than a second, expect: "slower{workload=users,than=1s} > 1%", and: "slower{workload=users,than=1s} < 4%"}
  - exercise: slow-hop
  - exercise: head
    question: The gateway traces 2 % of requests at random. How many slow ones have a trace?
    quantity: slow requests that have a trace
    baseline: all slow requests
    given: 10
    conclusion: Head sampling sends few spans, but it decides before it knows which requests will be slow.
    code: Context propagation and head sampling
    view: spans
    nodes: [gateway, collector]
    moment:
      when:
        - "stat:spans_per_second{node=collector} < 25"
        - "stat:spans_per_second{node=jaeger} < 25"
        - "stat:requests_per_second{node=gateway} > 35"
      mark: sent to collector
      text: The first service decides, so few spans are sent, and few are stored.
  - exercise: cost
    question: 50 requests per second create five spans each. The collector keeps one trace in twenty. How many spans are sent to it?
    quantity: spans sent to the collector
    view: spans
    nodes: [collector, jaeger]
    moment:
      before: ["stat:spans_per_second{node=collector} > 180", "stat:spans_per_second{node=collector} < 320"]
      when:
        - "stat:spans_per_second{node=collector} > 180"
        - "stat:spans_per_second{node=jaeger} < 40"
        - "stat:spans_per_second{node=jaeger} > 1"
      mark: sent to collector
      main: true
      text: The collector decides, so few spans are stored, but all of them still have to be sent.
  - exercise: tail
    experiment: slow-requests
    conclusion: Head sampling decides before a request turns out to be slow. Tail sampling decides afterwards, and keeps the slow ones.
    view: spans
    nodes: [collector, jaeger]
    moment:
      when: ["stat:spans_per_second{node=collector} > 180", "stat:spans_per_second{node=collector} < 270", "stat:spans_per_second{node=jaeger} < 60", "stat:spans_per_second{node=jaeger} > 1"]
      window: 8s
      text: The collector gets all spans, and passes on only a few of them to Jaeger.

answers: answers.yaml
exercises:
  - id: slow-hop
    title: The slow service
    points: 2
    text: |
      Each of five services calls the next one and waits for it. In a slow request's trace, the spans of `gateway`, `cart`, `orders` and `pricing`
      last about two seconds each, and that of `stock` a few milliseconds. Which service is to blame?

      `ddsctl lab exec tracing jaeger traces slowest` draws the trace.
    predict:
      choices:
        - {key: a, text: "`gateway`"}
        - {key: b, text: "`cart`"}
        - {key: c, text: "`orders`"}
        - {key: d, text: "`pricing`"}
        - {key: e, text: "`stock`"}
    hints:
      - text: Compare the duration of each span with that of the span below it.
      - text: A span includes the time of the calls that it makes. Which service is slow although the next one is fast?
        cost: 1

  - id: head
    title: The first service decides
    points: 2
    needs: [slow-hop]
    variant: head
    text: |
      Tracing every request is expensive. With *head sampling*, the gateway picks 2% of requests at random as they arrive, and only those are traced.
      There are 50 requests per second, and one of them is slow. In ten seconds, that makes ten slow requests. How many of them have a trace?
    predict:
      number:
        unit: slow requests
        min: 0
        max: 30
        measure:
          # A slow request is stored two seconds after its start.
          settle: 12s
          command: {node: jaeger, run: [traces, --count, slow, --last, 12s], timeout: 30s}
        tolerance: {absolute: 2.5}
    hints:
      - text: Does the gateway know, when a request arrives, that it will be slow?
      - text: 2% of 10.
        cost: 1

  - id: tail
    title: Keep what is interesting
    points: 4
    needs: [head]
    text: |
      Make a copy of the lab (`ddsctl lab init tracing ./my-tracing`) and run it in the lab's place (`ddsctl lab up ./my-tracing`). It traces all requests, and Jaeger stores all traces. Change `collector.yaml` so that
      Jaeger stores all slow requests (two seconds or more) and all failed ones, but at most one in five of all traces. Apply the change (`ddsctl lab apply ./my-tracing`).

      The collector can wait until a trace is complete, and then decide. For this, it has the processor `tail_sampling`, which needs a list of `policies`. A trace is kept if one of them applies:

      ```yaml
      processors:
        tail_sampling:
          decision_wait: 5s
          policies:
            - {name: one in ten, type: probabilistic, probabilistic: {sampling_percentage: 10}}
      ```

      Other types are `latency: {threshold_ms: ...}` and `status_code: {status_codes: [...]}`. A processor is only used if the pipeline's `processors`
      list contains its name. The spans of a request can arrive up to three seconds apart, and the collector has memory for ten seconds.
    edit:
      files: [collector.yaml]
      settings: [processors, service.pipelines.traces.processors]
      all: true
      checks:
        - text: Jaeger stores at most one in five of the 750 requests of 15 seconds
          figure: stored traces
          steps:
            # The lab's slow and failed requests are all alike, so a later check needs others. They are dated yesterday, and `traces` does not show them.
            - run:
                node: jaeger
                run:
                  - bash
                  - -ec
                  - |
                    start=$(((EPOCHSECONDS - 86400) * 1000))
                    random() { printf %08x $SRANDOM $SRANDOM $SRANDOM $SRANDOM; }
                    send() { # MILLISECONDS STATUS DESCRIPTION [TRACE]
                      id=${4:-$(random)}
                      printf -v body '{"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"gateway"}}]},"scopeSpans":[{"spans":[
                        {"traceId":"%s","spanId":"%.16s","name":"GET /","kind":2,"startTimeUnixNano":"%d000000","endTimeUnixNano":"%d000000","status":{"code":%d}}]}]}]}' \
                        $id $(random) $start $((start + $1)) $2
                      { printf 'POST /v1/traces HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s' ${#body} "$body" >&0; grep -q '^HTTP.* 200'; } <>/dev/tcp/collector/4318
                      echo "$id $3 $1 ms"
                    }
                    for i in {1..30}; do
                      send $((2010 + RANDOM % 100 * i ** 3 / 10)) 1 'took'
                      send $((1 + RANDOM % 900)) 2 'failed in the gateway after'
                    done > /dev/shm/sent
                    # A service sends its span when it ends, so that of a quick call arrives long before that of its slow caller.
                    for i in {1..5}; do send 5 1 quick; done > /dev/shm/early
                    sleep 3
                    while read -r trace _; do send 3000 1 took $trace; done < /dev/shm/early > /dev/null
                timeout: 30s
            - wait: 25s
          command:
            node: jaeger
            # The collector may not have decided on the latest traces yet.
            run: [sh, -ec, &decided 'echo $(($(traces --count "$0" --last 28s) - $(traces --count "$0" --last 13s)))', all]
            timeout: 30s
            number: {min: 1, max: 160} # random samples vary
        - text: it stores the slow ones
          figure: stored traces of slow requests
          command: {node: jaeger, run: [sh, -ec, *decided, slow], timeout: 30s, number: {min: 12}} # of 15
        - text: it stores the failed ones
          figure: stored traces of failed requests
          command: {node: jaeger, run: [sh, -ec, *decided, failed], timeout: 30s, number: {min: 7}} # of 9
        - text: it stores every slow or failed request, however slow it is and wherever it fails
          command:
            node: jaeger
            run:
              - bash
              - -ec
              - |
                while read -r id what; do
                  { printf 'GET /api/v3/traces/%s HTTP/1.0\r\n\r\n' $id >&0; grep -q '^HTTP.* 200'; } <>/dev/tcp/localhost/16686 ||
                    { echo "Jaeger has no trace of a request that $what"; exit 1; }
                done < /dev/shm/sent
            timeout: 30s
        - text: the collector waits for the last span of a slow request before it decides
          command:
            node: jaeger
            run:
              - bash
              - -ec
              - |
                while read -r id _; do
                  { printf 'GET /api/v3/traces/%s HTTP/1.0\r\n\r\n' $id >&0; grep -q '^HTTP.* 200'; } <>/dev/tcp/localhost/16686 ||
                    { echo "A request of 3 s is lost. When the collector decided, it had only seen a quick call at its beginning."; exit 1; }
                done < /dev/shm/early
            timeout: 30s
        - text: the collector does not keep traces in its memory for too long
          file: {path: collector.yaml, match: '^[^#]*\bdecision_wait\W+((1[1-9]|[2-9]\d|10\.\d*[1-9])[\d.]*s|(10[1-9]|1[1-9]\d)\d\dms)', absent: true}
    hints:
      - text: A slow request takes more than two seconds, and the others less than a tenth of a second. Which threshold lies between them? And a failed request has the status `ERROR`.
      - text: "Write `- {name: slow, type: latency, latency: {threshold_ms: 1000}}` and `- {name: failed, type: status_code, status_code: {status_codes: [ERROR]}}` under `policies`, and `processors: [tail_sampling]` in the pipeline."
        cost: 1
      - text: The command `ddsctl lab show tracing collector-tail.yaml` prints a solution.
        cost: 2

  - id: cost
    title: The collector decides
    points: 2
    needs: [head]
    variant: tail
    text: |
      With *tail sampling*, the collector decides which traces to store once they are complete. It keeps the slow ones, the failed ones and a few
      others: about one in twenty. There are 50 requests per second, and each passes through five services, which create one span each. How many spans
      per second do the services send to the collector?
    predict:
      number:
        unit: spans per second
        min: 0
        max: 1000
        measure:
          settle: 3s
          window: 6s
          value: avg(stat:spans_per_second{node=collector})
        tolerance: {relative: 0.15}
    hints:
      - text: When does the collector decide, and what does it need for that?

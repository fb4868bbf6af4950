version: 1
title: Rate limiting with a token bucket
chapter: 5
pattern: rate limiting
section: Rate Limiting and Denial-of-Service Defense
terms: [rate limiting, token bucket, refill rate, burst, HTTP 429, noisy neighbour, Varnish]
summary: One client sends more requests than the service can handle. Varnish gives each client a token bucket and rejects the excess with status 429, so the polite clients notice nothing.

services:
  limiter:
    kind: varnish
    role: limiter
    ready:
      - http: {port: 8080, path: /42, status: 200-499}
        within: 40s
  replica-1: &replica
    kind: dictionary
    role: replica
    ready:
      - http: {port: 8080, path: /readyz}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  replica-2: *replica

links:
  - {from: host, to: limiter, port: 8080, label: your browser}
  - {from: client, to: limiter, port: 8080, label: all requests}
  - {from: limiter, to: replica-1, port: 8080, label: accepted requests}
  - {from: limiter, to: replica-2, port: 8080, label: accepted requests}

workloads:
  # A response only counts as a success if it is an entry of the dictionary, which has the prime factors.
  # A reader who sends a request from time to time.
  - &polite
    name: polite
    target: http://limiter:8080/
    arrival: {process: poisson, rate: 5}
    connections: 16
    timeout: 2s
    mix: [{operation: request, path: "/{number}", headers: {X-Api-Key: polite}, expect_body: factors}]
  # A program that never pauses. It sends more requests than both replicas can handle.
  - &greedy
    name: greedy
    target: http://limiter:8080/
    arrival: {process: constant, rate: 100}
    connections: 64
    max_connections: 64 # its own pool, which determines how long the queue in front of the others becomes
    timeout: 2s
    mix: [{operation: request, path: "/{number}", headers: {X-Api-Key: greedy}, expect_body: factors}]
  # A job that wakes up every four seconds and then sends forty requests at once: ten per second on average.
  - &batch
    name: batch
    target: http://limiter:8080/
    arrival: {process: step, steps: [{rate: 80, for: 500ms}, {rate: 0, for: 3500ms}], repeat: true}
    connections: 16
    timeout: 2s
    mix: [{operation: request, path: "/{number}", headers: {X-Api-Key: batch}, expect_body: factors}]

urls:
  - {service: limiter, port: 8080, scheme: http, path: /42, label: the dictionary behind its limiter}

experiments:
  - name: flood
    label: flood the service
    about: the greedy client sends 100 requests per second; the replicas can handle 80
    condition: A client may send 20 requests per second. The job sends 40 in each burst.
    view: waiting
    settle: 2s
    window: 8s # two bursts of the job
    figure: polite requests over 250ms
    value: slower{workload=polite,than=250ms}
    may: {reject: [greedy]}
    price:
      figure: failures of a harmless job
      value: errors{workload=batch}
      worth: The job stays below its rate, and still loses the end of each burst. That is worth it as soon as clients share a service.
    designs:
      - {label: no limit, variant: open}
      - label: add a token bucket
        should: help
        costs: more
        why: The greedy client's excess is rejected, so no queue builds up.

try:
  - label: add a second limiter
    variant: two-limiters
  - label: slow the greedy client
    run: ddsctl traffic set greedy --rate 14
    undo: ddsctl traffic set greedy --rate 100
    about: the greedy client then stays within its limit
  - label: send a request
    run: "curl -sS -i -H 'X-Api-Key: me' http://127.0.0.1:20530/42 | grep -i -E '^(HTTP|ratelimit)'"
    about: the headers show your limit, and how many tokens are left
  - label: send a burst
    run: "curl -s --parallel -w '%{http_code}\\n' -H 'X-Api-Key: me' 'http://127.0.0.1:20530/[1-60]' 2>/dev/null | grep -E '^[0-9]{3}$' | sort | uniq -c"
    about: 60 requests at once, counted by status

outcome:
  # The limiter is meant to reject these two.
  ignore: [greedy, batch]
  figures:
    - name: p99 of polite
      value: "p99{workload=polite}"
      unit: s
      bad_if: "> 250ms"
      bad: "polite clients wait up to {value}"

views:
  - name: clients
    title: requests by client
    widget: levels
    unit: /s
    window: 4s # one period of the job
    series:
      - {value: succeeded, row: "{workload}", part: answered}
      - {value: "failures{kind=status_429}", row: "{workload}", part: rejected}
      - {value: "failures{kind!=status_429}", row: "{workload}", part: failed}
    tones: {answered: good, rejected: warn, failed: bad}
  - name: waiting
    title: median latency by client
    widget: levels
    unit: s
    window: 4s
    series:
      - {value: p50, row: "{workload}"}

variants:
  open:
    about: there is no limit
    files: {limiter.vcl: open.vcl}
  two-limiters:
    about: two limiters with the same configuration
    compose: compose.two.yaml
    services:
      limiter-2:
        kind: varnish
        role: limiter
        ready:
          - http: {port: 8080, path: /42, status: 200-499}
            within: 40s
    workloads:
      - {<<: *polite, target: ["http://limiter:8080/", "http://limiter-2:8080/"]}
      - {<<: *greedy, target: ["http://limiter:8080/", "http://limiter-2:8080/"]}
      - {<<: *batch, target: ["http://limiter:8080/", "http://limiter-2:8080/"]}

lesson:
  - show: A limit for each client
    claims:
      - {text: your request is accepted, prints: 'HTTP/1.1 200'}
      - {text: the response names your limit, prints: '(?i)ratelimit-policy: 20;w=1'}
      - {text: it also says how many tokens are left, prints: '(?i)ratelimit-remaining: [1-9]'}
      - {text: median latency of the polite client, expect: "p50{workload=polite} < 150ms"}
  - exercise: refused
    question: A client sends 100 requests per second, and may send 20. How many are rejected?
    quantity: greedy's requests that are rejected
    conclusion: Once the bucket is empty, requests pass only as fast as it is refilled.
    code: A token bucket for each client
    view: clients
    moment:
      when: ["failures{workload=greedy, kind=status_429} > 50", "failures{workload=polite} == 0", "succeeded{workload=polite} > 1"]
      window: 5s
      mark: greedy
      main: true
      text: Most of the greedy client's requests are rejected. The polite client has its own bucket and loses none.
  - show: A rejected request
    claims:
      - {text: the status is 429, prints: 'HTTP/1.1 429'}
      - text: the response names the limit, and no token is left
        prints: '(?i)ratelimit-limit: 20\s+ratelimit-remaining: 0\s+ratelimit-reset: 1\s+ratelimit-policy: 20;w=1\s'
      - {text: the client should try again in one second, prints: '(?i)retry-after: 1\s'}
  - exercise: as-allowed
    fixes: refused
    problem: The greedy client sends five times as many requests as its limit allows, so most of them are rejected.
    quantity: greedy's requests that are rejected
    baseline: above its limit
    result: {check: 2, label: below its limit, unit: "%", scale: 100, before: refused}
    conclusion: The greedy client sends less, so its requests are no longer rejected.
    conclusion_if: [measured == 0]
    view: clients
    moment:
      when: ["failures{workload=greedy} < 1", "succeeded{workload=greedy} > 8"]
      mark: greedy
      text: The greedy client sends less, and its requests are no longer rejected.
  - exercise: burst
    quantity: the bursty job's requests that are rejected
    result: {check: 2, label: with a larger bucket, unit: "%", scale: 100}
    conclusion: A whole burst now fits into the job's bucket. The refill rate is the same, so the greedy client is still limited.
    view: clients
    moment:
      when: ["succeeded{workload=batch} > 1", "failures{workload=batch} < 1", "failures{workload=greedy} > 50", "failures{workload=polite} == 0"]
      window: 8s
      mark: batch
      text: The job's bursts fit into its bucket, and the greedy client is still limited.
  - exercise: two-limiters
    question: Two limiters each allow a client 20 requests per second. How many does a greedy client get through?
    answered_by: Two limiters at work
  - show: Two limiters at work
    quantity: requests of the greedy client that pass
    readings:
      - {label: its limit, given: 20, unit: /s}
      - {label: both limits together, given: 40, unit: /s}
    conclusion: Each limiter has its own bucket, so the greedy client gets up to twice its limit.
    view: clients
    variant: two-limiters
    needs: [{wait: 1s}] # the buckets of new limiters are full
    claims:
      - {text: greedy requests that get through, label: measured, expect: "succeeded{workload=greedy} > 25/s", and: "succeeded{workload=greedy} < 42/s"}
    moment:
      when: ["succeeded{workload=greedy} > 25", "failures{workload=greedy, kind=status_429} > 30"]
      window: 4s
      mark: greedy
      text: Each limiter has its own bucket, so the greedy client gets more than its limit.
  - show: Without a limit
    experiment: flood
    conclusion: Without a limit, the polite client has to wait behind the requests of the greedy one.
    view: waiting
    variant: open
    claims:
      - {text: median latency of the polite client, expect: "p50{workload=polite} > 250ms"}
    moment:
      when: ["p50{workload=polite} > 0.5", "p50{workload=greedy} > 0.5"]
      mark: polite
      text: Without a limit, the greedy client fills the queue, so even the polite client waits for more than half a second.

answers: answers.yaml
exercises:
  - id: refused
    title: What the greedy client gets
    points: 2
    text: |
      A client sends a steady 100 requests per second. Its token bucket holds 20 tokens and refills at 20 per second, and each request needs one
      token. What percentage of its requests are rejected?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 1s
          window: 5s
          value: errors{workload=greedy}
          scale: 100
        tolerance: {absolute: 5}
    hints:
      - text: The bucket has been empty for a long time. The client can use only the tokens that are added.
      - text: 20 of 100 requests find a token.
        cost: 1

  - id: as-allowed
    title: Stay within the limit
    points: 2
    needs: [refused]
    text: |
      You are the author of the greedy client. Fewer than 4% of its requests may be rejected, and it should still get at least ten responses per second. The
      responses contain `RateLimit-Policy: 20;w=1`. Choose a rate with a safety margin, and set it (`ddsctl traffic set rate-limiting greedy --rate N`).
    do:
      all: true
      checks:
        - text: greedy stays below its limit of 20 requests per second
          expect: asked{workload=greedy} < 19.5/s
          window: 4s
          within: 5s
        - text: hardly any of greedy's requests is rejected
          expect: errors{workload=greedy} < 4%
          window: 4s
          within: 6s
        - text: greedy gets at least ten responses per second
          expect: succeeded{workload=greedy} > 9.5/s
          window: 4s
    hints:
      - text: "`RateLimit-Policy: 20;w=1` is a quota of 20 requests in a window of one second. Stay a little below it."
      - text: "`ddsctl traffic set rate-limiting greedy --rate 14`"
        cost: 1

  - id: burst
    title: A job that sends bursts
    points: 3
    needs: [refused]
    text: |
      The workload `batch` sends ten requests per second on average, which is half its limit. But it sends them in *bursts*: 40 requests within half a
      second, then nothing for three and a half seconds. Some of them are rejected.

      Make a copy of the lab (`ddsctl lab init rate-limiting ./my-rate-limiting`) and run it in the lab's place (`ddsctl lab up ./my-rate-limiting`). Change `limiter.vcl` so that
      fewer than 4% of the job's requests are rejected. Every client, including the job, must still have one bucket that gets 20 tokens per second. No
      bucket may hold more than 200 tokens. A replica must answer each request that is not rejected. Apply the change
      (`ddsctl lab apply ./my-rate-limiting`). The check lets each client in turn send 100 requests per second.
    edit:
      files: [limiter.vcl]
      all: true
      checks:
        # Traffic cannot tell 20 from 22 per second, or 200 from 220 tokens.
        - text: every bucket gets 20 tokens per second, and holds at most 200
          command:
            node: limiter
            run:
              - perl
              - "-0777"
              - -ne
              - |
                sub fail { print @_; exit 1 }
                s{"[^"\n]*"|#[^\n]*|//[^\n]*|/\*.*?\*/}{}gs;
                %seconds = (ms => 0.001, s => 1, m => 60, h => 3600);
                while (/is_denied\s*\([^;{]*?,\s*(?:limit\s*=\s*)?(\d+)\s*,\s*(?:period\s*=\s*)?([\d.]+)\s*(ms|s|m|h)\b/g) {
                  $rate = $1 / $2 / $seconds{$3};
                  fail "a bucket holds $1 tokens" if $1 > 200;
                  fail "a bucket gets $rate tokens per second" if abs($rate - 20) > 0.1;
                }
              - /etc/varnish/default.vcl
        - text: hardly any of the job's requests is rejected
          expect: errors{workload=batch} < 4%
          window: 9s # two whole bursts: a busy machine can spread one over so much time that it fits the small bucket
          within: 10s
          weight: 2
        - text: the job still sends its requests in bursts
          expect: max(achieved{workload=batch}) > 22/s
          window: 9s
        - text: the job gets real entries for a burst
          steps:
            - traffic: {workload: batch, rate: 1}
            - wait: 2s # refills its bucket
          command:
            node: limiter
            run:
              - bash
              - -c
              # Sends 40 random lookups at once. The prime factors show that an entry is real.
              - |
                while IFS=: read -r number factors; do
                  exec {fd}<>/dev/tcp/127.0.0.1/8080; sent[fd]=${factors# }
                  printf 'GET /%s HTTP/1.0\r\nX-Api-Key: batch\r\n\r\n' $number >&$fd
                done < <(shuf -n 40 -i 2-999999 | factor)
                for fd in ${!sent[@]}; do
                  read -rd '' -u $fd
                  case $REPLY in
                    HTTP/1.?\ [45]*) ;;
                    *\"${sent[fd]// /·}\"*) ((++served)) ;;
                    *) echo "a response is neither the entry nor a rejection"; exit 1 ;;
                  esac
                done
                # The job's own bursts last half a second, so they also get the tokens that are added in that time.
                ((served >= 28)) || { echo "only ${served:-0} of 40 lookups got their entry"; exit 1; }
            timeout: 30s
        - text: the greedy client does not get more than before
          expect: succeeded{workload=greedy} < 23/s
          window: 5s
        - text: the greedy client does not get less than before
          expect: succeeded{workload=greedy} > 12/s
          window: 3s
        - text: the job is limited too, if it never pauses
          steps:
            - traffic: {workload: greedy, rate: 0}
            - traffic: {workload: batch, rate: 100}
            - wait: 5s # empties a bucket of 200 tokens
          expect: succeeded{workload=batch} < 23/s
          window: 4s
        - text: the polite client is limited too, if it becomes greedy
          steps:
            - traffic: {workload: greedy, rate: 0}
            - traffic: {workload: polite, rate: 100}
            - wait: 5s
          expect: succeeded{workload=polite} < 23/s
          window: 4s
    hints:
      - text: In half a second, at most 10 tokens are added to the bucket. How many must already be in it for 40 requests?
      - text: 20 in 1 s and 40 in 2 s are the same rate, but not the same bucket size.
        cost: 1
      - text: Use `vsthrottle.is_denied(req.http.X-Who, 40, 2s)`, and change 20 and 1s to the same two values everywhere else.
        cost: 2

  - id: two-limiters
    title: Two limiters
    needs: [refused]
    text: |
      A single limiter is a single point of failure. So now there are two, each with its own in-memory buckets and a limit of 20 requests per second
      per client. The greedy client sends 100 per second and alternates between them. How many requests per second does it get through?
    predict:
      choices:
        - {key: a, text: "up to 20 per second, which is its limit"}
        - {key: b, text: up to 40 per second}
        - {key: c, text: up to 10 per second}
        - {key: d, text: all 100 per second}
    hints:
      - text: "Try it: `ddsctl lab up rate-limiting --variant two-limiters`, then `ddsctl traffic show rate-limiting greedy`."
        cost: 1

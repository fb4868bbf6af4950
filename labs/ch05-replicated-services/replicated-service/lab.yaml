version: 1
short_path: true
title: Load balancing and readiness probes
chapter: 5
pattern: replicated load-balanced service
section: "Hands On: Creating a Replicated Service in Kubernetes"
terms: [replication, load balancing, stateless, round robin, least connections, health check, readiness probe, liveness probe, N+1 redundancy, HAProxy]
summary: HAProxy balances requests over three replicas of a dictionary. One starts slowly and one dies. Measure what a readiness probe and a spare replica are worth.

services:
  dictionary:
    kind: dictionary
    role: replica
    max_replicas: 6
    ready:
      - http: {port: 8080, path: /readyz}
        within: 40s
    stats: {reader: prometheus, port: 8080}
  balancer:
    kind: haproxy
    role: balancer
    ready:
      - http: {port: 8080, path: /42}
        within: 40s
    stats: {port: 8404}

links:
  - {from: host, to: balancer, port: 8080, label: your browser}
  - {from: client, to: balancer, port: 8080, label: lookups}
  - {from: balancer, to: dictionary, port: 8080}

workloads:
  # Readers look up words. Two replicas would be enough, because each can handle a hundred lookups per second.
  - name: readers
    target: http://balancer:8080/
    arrival: {process: poisson, rate: 120}
    connections: 300
    timeout: 3s
    keys: {count: 100000}
    mix: [{operation: request, path: "/{number}", expect_body: factors}] # an error page with status 200 fails, too
    answered_by: X-Served-By

urls:
  - {service: balancer, port: 8080, scheme: http, path: /42, label: one address for all replicas}

experiments:
  - name: restart
    label: restart a replica
    about: it needs five seconds to load its dictionary
    condition: Both designs have three replicas. A restarted one needs 5 s to load.
    view: replicas
    needs:
      - until: errors{workload=readers} < 1%
    steps:
      - inject: [restart, dictionary-2, --grace, 5s]
    window: 10s # the replica drains for two seconds, and loads for five
    figure: failed lookups
    value: failed{workload=readers}
    must: # a canned entry in place of each 503 only hides them
      - {expect: "errors{from=balancer} < 5%", otherwise: the replicas still reject lookups, trade_off: true}
    price:
      figure: probes, even when idle
      value: rate{from=balancer}
      regular: true
      steps:
        - traffic: {workload: readers, rate: 0}
      settle: 1s
      window: 3s
      worth: Probes never stop, and grow with the replicas. That is nearly always worth it.
    designs:
      - label: no probe
      - {label: add a readiness probe, variant: probe, should: help, costs: more}

try:
  - label: overload the replicas
    run: ddsctl traffic set readers --rate 350
    undo: ddsctl traffic set readers --rate 120
    about: 350 lookups per second; each replica can handle 100
  - label: add a replica
    run: ddsctl lab scale dictionary=4
    undo: ddsctl lab scale dictionary=3
    about: the balancer finds it through DNS
  - label: slow a replica
    run: ddsctl fault inject delay 'dictionary-2->balancer' --delay 200ms
    about: its lookups take 300 ms instead of 100 ms
  - {label: use least connections, variant: least-connections}
  - run: ddsctl fault inject kill dictionary-1
    about: can the others handle the load?
  - run: curl -sS http://127.0.0.1:20500/42
    about: the field "by" names the replica that responded

variants:
  probe:
    about: the balancer checks whether each replica is ready, and sends lookups only to those that are
    files: {haproxy.cfg: haproxy-probe.cfg}
  least-connections:
    about: each lookup goes to the replica with the fewest lookups in progress
    files: {haproxy.cfg: haproxy-leastconn.cfg}

views:
  - name: replicas
    title: replica state and user errors
    widget: lanes
    window: 30s
    series:
      - {value: "stat:dictionary_lookups_total_per_second{code=503} > 0", row: "{node}", part: "503 loading"}
      - {value: "stat:dictionary_loaded == 0", row: "{node}", part: loading}
      - {value: "stat:dictionary_loaded == 1", row: "{node}", part: serving}
      - {value: "failures > 10", row: users, part: errors}
      - {value: "succeeded > 0", row: users, part: served}
    tones: {"503 loading": bad, loading: warn, serving: good, errors: bad, served: good}
    note: up to 10 failures per second still count as served
  - name: load
    title: lookups by replica, and errors
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: "outcomes{from=balancer, to=dictionary, outcome=ok}", row: "{to}", part: answered, limit: 100}
      - {value: failures, row: users get errors, part: failed}
    tones: {answered: good, failed: bad}

lesson:
  - show: One address, three replicas
    window: 2s
    claims:
      - text: each replica has answered one of your lookups
        prints: '(?s)-1".*(-2".*-3"|-3".*-2")|-2".*(-1".*-3"|-3".*-1")|-3".*(-1".*-2"|-2".*-1")'
      - {text: lookups that go to dictionary-1, expect: "rate{from=balancer,to=dictionary-1} > 30/s", and: "rate{from=balancer,to=dictionary-1} < 50/s"}
      - {text: lookups that fail, expect: "errors{workload=readers} < 1%"}
  - show: A replica dies
    quantity: lookups while one of three replicas is dead
    conclusion_if: [served > failed]
    readings:
      - {label: served, value: succeeded, unit: /s}
      - {label: failed, value: failures, unit: /s}
    view: replicas
    window: 2s
    claims:
      - {text: lookups that go to dictionary-1, expect: "rate{from=balancer,to=dictionary-1} > 50/s"}
      - {text: lookups that fail, expect: "errors{workload=readers} < 2%"}
    moment:
      when: ["state{node=dictionary-3, state=down} == 1", "failures < 10", "succeeded > 60"]
      window: 4s
      mark: users
      text: One replica is dead, but the balancer tries the others, so the users are still served.
  - exercise: while-it-starts
    question: One of three replicas restarts, without health checks. How many lookups fail?
    quantity: failed lookups while the replica loads
    baseline: before the restart
    code: Load balancing in HAProxy
    view: replicas
    moment:
      before: ["failures < 10", "stat:dictionary_loaded == 3"]
      when:
        - stat:dictionary_loaded{node=dictionary-2} == 0
        - stat:dictionary_lookups_total_per_second{node=dictionary-2, code=503} > 0
        - failures > 10
      window: 2s
      mark: users
      main: true
      text: The restarted replica accepts connections while it is still loading, so users get its errors.
  - exercise: probe
    fixes: while-it-starts
    problem: A restarted replica accepts connections while it is still loading, so the balancer sends it lookups, and they fail.
    experiment: restart
    conclusion: With a readiness probe, the balancer sends no lookups to a replica that is still loading.
    view: replicas
    moment:
      before: ["failures < 10", "stat:dictionary_loaded == 3"]
      when: ["stat:dictionary_loaded{node=dictionary-2} == 0", "failures < 1", "succeeded > 60"]
      mark: users
      text: The same replica is loading again, but the balancer sends it no lookups, so nobody gets an error.
  - exercise: one-less
    question: Two replicas are left for 240 lookups/s, and each handles 100. How many fail?
    quantity: failed lookups with two replicas
    view: load
    moment:
      before: ["failures < 10"]
      when: ["outcomes{from=balancer, to=dictionary, outcome=ok} > 140", "failures > 15", "faults > 0"]
      window: 4s
      mark: users
      text: The two survivors run at full capacity, and the excess lookups fail.
  - exercise: n-plus-one
    fixes: one-less
    problem: When one of three replicas dies, the other two cannot handle the load, and the excess lookups fail.
    quantity: failed lookups while one replica is dead
    baseline: with three replicas
    result: {check: 3, label: with four replicas, unit: "%", scale: 100, before: one-less}
    conclusion: With one replica more than the load needs, the survivors can serve all lookups.
    conclusion_if: [measured == 0]
    view: load
    moment:
      when: ["outcomes{from=balancer, to=dictionary, outcome=ok} > 200", "failures < 5", "faults > 0"]
      text: One replica is dead, and the survivors have enough capacity for all lookups.
  - show: A slow replica
    quantity: lookups by replica, with round robin
    readings:
      - {label: dictionary-1, value: "outcomes{from=balancer, to=dictionary-1, outcome=ok}", unit: /s}
      - {label: slow dictionary-2, value: "outcomes{from=balancer, to=dictionary-2, outcome=ok}", unit: /s}
      - {label: dictionary-3, value: "outcomes{from=balancer, to=dictionary-3, outcome=ok}", unit: /s}
    conclusion: Round robin ignores how long lookups take. It skips the slow replica only while all of its ten connections are busy.
    conclusion_if: [slow dictionary-2 > 20]
    view: load
    needs:
      - until: errors{workload=readers} < 1% for 3s
      - {until: "p90{workload=readers} < 200ms", within: 90s} # the balancer keeps the address of a removed replica for a minute
    window: 6s
    claims:
      - {text: lookups that go to dictionary-2, expect: "rate{from=balancer,to=dictionary-2} > 25/s"}
      - {text: p99 of all lookups, expect: "p99{workload=readers} > 280ms"}
    moment:
      when: ["faults > 0", "p99 > 0.28", "succeeded > 60"]
      window: 5s
      text: One replica is slow, and the slowest lookups take about 300 ms.
  - show: Least connections
    quantity: lookups by replica, with least connections
    readings:
      - {label: dictionary-1, value: "outcomes{from=balancer, to=dictionary-1, outcome=ok}", unit: /s}
      - {label: slow dictionary-2, value: "outcomes{from=balancer, to=dictionary-2, outcome=ok}", unit: /s}
      - {label: dictionary-3, value: "outcomes{from=balancer, to=dictionary-3, outcome=ok}", unit: /s}
    conclusion: The slow replica gets fewer lookups, but more than 1 % of them. So fewer users wait, and the p99 stays as high as before.
    conclusion_if: [slow dictionary-2 < dictionary-1, slow dictionary-2 > 0]
    view: load
    variant: least-connections
    needs:
      - until: errors{workload=readers} < 1% for 3s
    window: 6s
    claims:
      - {text: lookups that go to dictionary-2, expect: "rate{from=balancer,to=dictionary-2} < 25/s"}
      - {text: p99 of all lookups, expect: "p99{workload=readers} > 280ms"}
    moment:
      when: ["faults > 0", "p99 > 0.28", "succeeded > 60"]
      window: 5s
      text: The slowest lookups still take about 300 ms.

answers: answers.yaml
exercises:
  - id: while-it-starts
    title: A graceful restart
    points: 2
    text: |
      One of three replicas behind a round-robin balancer restarts. It accepts connections at once, but needs five seconds to load its dictionary, and
      responds with 503 until then. The other two have enough capacity, but the balancer has no *health checks*: it never probes its replicas. What
      percentage of lookups fail *while it is loading*?

      The check restarts `dictionary-2`.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - until: errors{workload=readers} < 1% for 6s
            - inject: [restart, dictionary-2, --grace, 5s]
          settle: 500ms
          window: 3s
          value: errors{workload=readers}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: The balancer sends a lookup to each replica in turn. What happens to a lookup that goes to a replica without a dictionary?
      - text: The replica responds with a 503. To HAProxy, that is a response like any other.
        cost: 1
    personal:
      parameters:
        rate: [32, 40, 50, 63, 80, 100, 125, 156, 195]
      text: |
        Users send {{rate}} lookups per second. One of the three replicas restarts gracefully and responds with 503 for the five seconds in which it
        loads its dictionary. The balancer has no *health checks*: it never probes its replicas. How many lookups per second fail *while it is
        loading*?
      number:
        unit: lookups per second
        max: 1000
        measure:
          steps:
            - traffic: {workload: readers, rate: "{{rate}}"}
            - inject: [restart, dictionary-2, --grace, 5s]
          scale: "{{rate}}"
        tolerance: {absolute: 0, relative: 0.15}

  - id: probe
    title: Add a readiness probe
    points: 3
    needs: [while-it-starts]
    text: |
      A *readiness probe* is a health check that decides whether a replica gets traffic.

      Make a copy of the lab (`ddsctl lab init replicated-service ./my-replicated-service`) and run it in the lab's place
      (`ddsctl lab up ./my-replicated-service`). Change `haproxy.cfg` so that the balancer requests `/readyz` from each replica more than once per
      second, and sends lookups only to the replicas that are ready. In HAProxy, `option httpchk METHOD PATH` defines the request, and
      `check inter TIME` on the `default-server` line turns it on. Apply the change (`ddsctl lab apply ./my-replicated-service`).

      The probes must not become a load themselves, and a single lost probe must not remove a healthy replica. The check restarts `dictionary-2`
      again, and measures while it is loading.
    edit:
      files: [haproxy.cfg]
      all: true
      checks:
        - text: all three replicas answer an HTTP probe of the balancer
          figure: replicas that pass an HTTP probe
          command:
            node: balancer
            run:
              - bash
              - -c
              - |
                exec 3<>/dev/tcp/127.0.0.1/8404
                printf 'GET /stats;csv HTTP/1.0\r\n\r\n' >&3
                grep L7OK <&3 | wc -l
            number: {min: 3}
          within: 4s
        - text: no lookup fails while dictionary-2 is loading
          steps:
            - until: errors{workload=readers} < 1% for 6s # lookups from the restart of the balancer time out after 3 s
              figure: failed requests
            - inject: [restart, dictionary-2, --grace, 5s]
            # L7STS and L7RSP mean that HAProxy has rejected the status or the body of the probe's response.
            - run:
                node: balancer
                run:
                  - bash
                  - -c
                  - |
                    for _ in {1..40}; do
                      { printf 'GET /stats;csv HTTP/1.0\r\n\r\n' >&0; grep -qE 'L7(STS|RSP)'; } <>/dev/tcp/127.0.0.1/8404 && exit
                      sleep 0.1
                    done
                    echo "the probe does not notice that dictionary-2 is not ready"; exit 1
                timeout: 20s
          expect: errors{workload=readers} < 1.5%
          window: 3s
        # Retries could hide a probe that is too slow, or that decides nothing. The replica's own counters show what it was sent.
        - text: dictionary-2 got hardly any lookups while it was loading
          figure: lookups while it was loading
          command:
            node: balancer
            run:
              - bash
              - -c
              # The replica that has just restarted is the one with the fewest lookups.
              - |
                for replica in $(getent ahostsv4 dictionary | awk '/STREAM/ { print $1 }'); do
                  { printf 'GET /metrics HTTP/1.0\r\n\r\n' >&0; cat; } <>/dev/tcp/$replica/8080 |
                    awk '/^dictionary_lookups_total/ { all += $2; if (/"503"/) early = $2 } END { print all + 0, early + 0 }'
                done | sort -n | awk 'NR == 1 { print $2 }'
            number: {max: 40}
        - text: the probe requests /readyz several times per second
          command:
            node: balancer
            run:
              - sh
              - -c
              - |
                need() { grep -Eq "^[^#]*$1" /etc/haproxy/haproxy.cfg || { echo "$2"; exit 1; }; }
                need '\s\W?/readyz' 'it requests another path'
                need '\binter\W+([0-9]{1,3}(ms)?|[0-9]{1,6}us)\b' 'its interval is a second or more'
        - text: a single failed probe does not remove a replica
          command:
            node: balancer
            run:
              - bash
              - -c
              - |
                { printf 'GET /stats;csv HTTP/1.0\r\n\r\n' >&0; cat; } <>/dev/tcp/127.0.0.1/8404 | awk -F , '
                  /^# pxname/ { for (i = 1; i <= NF; i++) if ($i == "check_fall") fall = i }
                  /L7OK/ && $fall < 2 { print "one lost packet would take a healthy replica out of service"; exit 1 }'
        # Each probe opens a connection, and the kernel counts those.
        - text: the probes are no load of their own, at most 60 per second for all replicas
          figure: probes
          unit: /s
          steps:
            - traffic: {workload: readers, rate: 0}
          command:
            node: balancer
            run:
              - bash
              - -c
              - |
                opened() { awk '/^Tcp: [0-9]/ { print $6 }' /proc/net/snmp; }
                start=${EPOCHREALTIME/.} before=$(opened)
                sleep 1
                echo $((($(opened) - before) * 1000000 / (${EPOCHREALTIME/.} - start)))
            number: {max: 60}
          within: 2s # the last lookups open connections too
    hints:
      - text: A replica reports for only two seconds that it is about to stop. By default, HAProxy checks every two seconds, and needs three failures in a row.
      - text: In the backend, add `option httpchk GET /readyz`. On the `default-server` line, add `check inter 250ms fall 2 rise 2`.
        cost: 1

  - id: one-less
    title: One replica fewer
    points: 3
    needs: [probe]
    text: |
      The balancer sends lookups only to ready replicas. Each replica can handle 100 lookups per second. Users now send 240 per second, which three
      replicas can handle. Then one replica dies and stays down. The balancer lets a lookup wait for at most half a second. What percentage of lookups
      fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: readers, rate: 240}
            - inject: [kill, dictionary-1]
          settle: 4s # no lookup fails until the queue is half a second long
          window: 12s # lookups arrive at random, so they fail in bursts
          value: errors{workload=readers}
          scale: 100
        tolerance: {absolute: 11}
    hints:
      - text: How many lookups per second can two replicas handle, and how many arrive?
      - text: Of 240 lookups, those above 200 are rejected. The others succeed, because the waiting time is limited.
        cost: 1
    personal:
      parameters:
        rate: [230, 270, 310, 350, 390, 430, 480, 535]
        replica: [dictionary-1, dictionary-2, dictionary-3]
      text: |
        The balancer sends lookups only to ready replicas. Each of the three replicas can handle 100 lookups per second. Users now send {{rate}} per
        second, and `{{replica}}` dies and stays down. The balancer lets a lookup wait for at most half a second. How many lookups per second fail?
      number:
        unit: lookups per second
        max: 1000
        measure:
          steps:
            - traffic: {workload: readers, rate: "{{rate}}"}
            - inject: [kill, "{{replica}}"]
          settle: 3s
          window: 10s
          scale: "{{rate}}"
        tolerance: {absolute: 22, relative: 0.11}
      hints:
        - text: How many lookups per second can two replicas handle, and how many arrive?
        - text: Of {{rate}} lookups, those above 200 are rejected. The others succeed, because the waiting time is limited.

  - id: n-plus-one
    title: Survive any single failure
    points: 3
    needs: [probe, one-less]
    text: |
      The service should handle 240 lookups per second even if any one of its replicas dies. Give it as many replicas as that takes, but no more. The
      check makes the users send 240 lookups per second, and kills a replica. `ddsctl lab scale dictionary=COUNT` sets the number of replicas.
    do:
      all: true
      checks:
        - text: there is exactly one replica more than the load needs
          figure: ready nodes of dictionary
          expect: nodes_ready{service=dictionary} == 4
          window: 1s
          within: 8s
        - text: no further replica is merely down
          figure: nodes of dictionary that are down
          expect: nodes_down{service=dictionary} == 0
          window: 1s
        - text: lookups succeed while a replica is dead
          steps:
            - wait: 3s # the balancer finds a new replica by its name, and probes it first
            - traffic: {workload: readers, rate: 240}
            - inject: [kill, dictionary-1]
            - wait: 2s
          expect: errors{workload=readers} < 5%
          window: 4s
          weight: 2
    hints:
      - text: How many lookups per second can one replica handle? The replicas that are left after a failure must carry the whole load.
      - text: 240 / 100, rounded up, plus one.
        cost: 1

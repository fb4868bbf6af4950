version: 1
title: Alerting on SLOs and error budgets
chapter: 14
edition: 2
pattern: alerting
terms: [alert, SLI, SLO, error budget, burn rate, black-box monitoring, alert fatigue, Prometheus, Alertmanager]
summary: Cause incidents in a shop, and see which alerts reach the pager. Measure how late they are and which are false alarms, and then write better alert rules.

services:
  proxy:
    kind: haproxy
    role: proxy
    ready:
      - http: {port: 8404, path: /stats}
    stats: {port: 8404}
  shop: &tier
    kind: tier
    role: web shop
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /healthz}
  payments: {<<: *tier, role: payment service}
  prometheus:
    kind: prometheus
    role: monitoring
    ready:
      - http: {port: 9090, path: /-/ready}
    stats: {off: true}
  blackbox:
    kind: blackbox-exporter
    role: probe
    ready:
      - http: {port: 9115, path: /-/healthy}
    stats: {off: true}
  alertmanager:
    kind: alertmanager
    role: notifier
    ready:
      - http: {port: 9093, path: /-/ready}
    stats: {off: true}
  pager:
    kind: pager
    role: on call
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: client, to: proxy, port: 8080, label: users}
  - {from: proxy, to: shop, port: 8080, label: pages}
  - {from: proxy, to: payments, port: 8080, label: payments}
  - {from: prometheus, to: proxy, port: 8404, label: metrics, pull: true}
  - {from: prometheus, to: blackbox, port: 9115, label: probe, pull: true}
  - {from: blackbox, to: proxy, port: 8080, label: a page every two seconds}
  - {from: prometheus, to: alertmanager, port: 9093, label: alerts}
  - {from: alertmanager, to: pager, port: 8080, label: notifications}
  - {from: pager, to: proxy, port: 8080, label: "since when?", pull: true}

workloads:
  # One request in twenty is a payment.
  - name: users
    target: http://proxy:8080/
    arrival: {process: constant, rate: 60}
    connections: 100
    timeout: 2s
    mix:
      - {operation: request, path: /, weight: 19}
      - {operation: request, path: /pay, weight: 1}

urls:
  - {service: pager, port: 8080, scheme: http, path: /, label: the pager}
  - {service: prometheus, port: 9090, scheme: http, path: /classic/alerts, label: the alert rules and their state}
  - {service: proxy, port: 8080, scheme: http, path: /, label: the shop}

experiments:
  - name: blip
    label: a blip, then an outage
    about: the shop is frozen for 3 s, which should wake nobody; then payments are frozen until the pager rings
    condition: The blip lasts 3 s. In the real outage, every payment fails.
    view: pager
    needs:
      # A rule that looks back for a minute needs a minute of metrics, without the errors of an earlier trial.
      - run:
          node: prometheus
          run:
            - sh
            - -ec
            - |
              grep -qF '[1m]' /etc/prometheus/rules.yml || exit 0
              promtool query instant http://localhost:9090 \
                'sum(increase(haproxy_backend_http_responses_total{code="5xx"}[1m])) < 1 and sum(up{job="proxy"} offset 55s)' | grep '=>'
        within: 90s
      - &quiet {until: "max(stat:pager_firing{node=pager}) == 0"}
      # After a restart, Prometheus takes some seconds to begin scraping.
      - &scraping
        run: {node: prometheus, run: [promtool, query, instant, "http://localhost:9090", 'count_over_time(up{job="proxy"}[3s]) > 2'], match: "=>"}
        within: 30s
    steps:
      - inject: [pause, shop]
      - wait: 3s
      - heal: all
    window: 10s
    figure: false alarms
    value: increase(stat:pager_alerts{node=pager})
    noise: 0.5
    price:
      figure: time to a real alarm
      steps:
        - inject: [pause, payments]
        - run: &paged {node: pager, run: [/ddsctl, node, fetch, "http://localhost:8080/"], match: '(?m)^payments .* so far +\S+ +(\d+) s'}
          within: 40s
      settle: 10ms
      window: 1s
      command: *paged
      unit: s
      noise: 2 # the rules are evaluated once per second
      worth: Worth it if brief outages fit into your error budget. People who are often woken for nothing ignore the pager.
    designs:
      - {label: a threshold of 10 %, variant: service}
      - label: alert on the burn rate
        variant: budget
        should: help
        costs: more
        why: Three seconds use little of the error budget. A real outage soon uses enough of it.
      - label: a threshold for 20 s
        variant: patient
        should: help
        costs: more
        why: It ignores the blip too, but waits 20 s even if every payment fails.
  - name: frozen-payments
    label: freeze payments
    about: one request in twenty is a payment
    condition: Payments are 5 % of all requests, and an alert needs 10 % errors.
    view: pager
    needs:
      - *quiet
      # The pager would add this outage to an incident that is not over yet.
      - run: {node: pager, run: [/ddsctl, node, fetch, --method, DELETE, "http://localhost:8080/"], match: No incidents}
        within: 30s
      - *scraping
    steps:
      - inject: [pause, payments]
    lasts: true
    window: 10s
    figure: downtime without an alert
    # The last time in the incident's line is that of its alert, or else its downtime so far.
    command: {node: pager, run: [/ddsctl, node, fetch, "http://localhost:8080/"], match: '(?m)^payments .* (\d+) s\b'}
    unit: s
    noise: 2 # the rules are evaluated once per second
    price:
      figure: false alarms for a blip
      steps:
        - heal: all
        - *quiet
        - inject: [pause, payments]
        - wait: 3s
        - heal: all
      settle: 10ms
      window: 5s
      value: max(stat:pager_firing{node=pager})
      noise: 0.5
      worth: Worth it for any service that users depend on. But three seconds of downtime in a small service now wake someone too.
    designs:
      - label: one overall alert
      - label: alert on each service
        variant: service
        should: help
        costs: more
        why: All payments fail, but they are only 5 % of all requests, and the threshold is 10 %.

try:
  - label: compare three rules
    variant: three-rules
  - label: cause a brief outage
    run: ddsctl fault inject pause shop --for 3s
    about: should three seconds of downtime wake anyone?
  - label: read the pager
    run: curl -sS http://127.0.0.1:21402/
    about: which alerts arrived, and how long after each incident began

variants:
  patient:
    about: an alert for each service, if it has many errors for 20 seconds in a row
    files: {rules.yml: rules-patient.yml}
  service:
    about: an alert for each service instead of one for the average
    files: {rules.yml: rules-service.yml}
  three-rules:
    about: three alerts to compare, a threshold, a threshold that must be exceeded for some time, and a burn rate
    files: {rules.yml: rules-three.yml}
  budget:
    about: an alert if a service uses up its error budget too fast, and one if the shop cannot be reached
    files: {rules.yml: rules-budget.yml}

outcome:
  figures:
    - name: unreported outage
      value: "stat:pager_down{target=payments} - stat:pager_firing"
      unit: outages
      bad_if: "> 0"
      bad: "payments fail, no alert for {time}"
    - name: false alarms
      value: "increase(stat:pager_false_alarms{node=pager})"
      unit: alarms
      bad_if: "> 0"
      bad: "{value} {alarm was|alarms were} false"

views:
  - name: pager
    title: "outages and alerts (default rule: over 10 % errors)"
    widget: lanes
    series:
      - {value: "stat:pager_down > 0", row: "{target} page", part: down}
      - {value: "stat:pager_down == 0", row: "{target} page", part: works}
      - {value: "stat:pager_firing > 0", row: the pager, part: rings}
      - {value: "stat:pager_firing == 0", row: the pager, part: silent}
    tones: {down: bad, works: good, rings: warn, silent: idle}
    note: tests through the proxy show which page is down, but raise no alert

tools:
  promtool: {node: prometheus}

lesson:
  - show: The only rule
    claims:
      - {text: the payment succeeds, prints: "payments: ok"}
      - {text: requests that fail, expect: "errors{workload=users} < 1%"}
  - exercise: average
    question: All payments fail, which is 5 % of requests. Does an alert at 10 % fire?
    quantity: alerts that reach the pager
    conclusion: Nobody can pay, but the overall error rate stays below the alert's threshold.
    code: A threshold alert
    view: pager
    nodes: [payments, pager]
    moment:
      when: ["stat:pager_down{target=payments} > 0.9", "stat:pager_firing == 0"]
      window: 5s
      mark: the pager
      main: true
      text: Nobody can pay, and the pager stays silent.
  - exercise: no-traffic
    question: No request reaches the proxy. What is its error rate, errors divided by responses?
    answered_by: The blocked port
  - show: The blocked port
    quantity: the outage, and what monitoring sees
    readings:
      - {label: a user gets, match: 'no page'}
      - {label: error rate, match: '=> (NaN)'}
      - {label: alert, match: '(?m)^shop .* so far +(none)$'}
    conclusion: Without requests, the error rate is 0 / 0, which is not a number (NaN). No comparison with it is true, so no alert fires.
    view: pager
    nodes: [proxy, pager]
    needs:
      # The alerts of earlier incidents are over, so that the pager can forget them.
      - &calm
        run: {node: prometheus, run: [sh, -c, 'while promtool query instant http://localhost:9090 ALERTS | grep -q .; do sleep 3; done'], timeout: 1m}
      - &clear
        run: {node: pager, run: [/ddsctl, node, fetch, --method, DELETE, "http://localhost:8080/"]}
    claims:
      - {text: users get no page, prints: "no page"}
      - {text: "the shop is down, and no alert has arrived", prints: '(?m)^shop .* so far +none$'}
      - {text: "the error rate is NaN, not a number", prints: '=> NaN'}
      - {text: "probe_success is 0: the blackbox exporter gets no page either", prints: 'probe_success\{.*\} => 0 '}
    moment:
      when: ["stat:pager_down > 1.9", "stat:pager_firing == 0"]
      window: 5s
      mark: the pager
      text: Both pages are down for their users, and the pager stays silent.
  - exercise: by-service
    fixes: average
    problem: The alert uses the error rate of all services together. Payments are so few that all of them can fail without an alert.
    experiment: frozen-payments
    conclusion: The overall error rate hides the frozen payment service. An alert for each service reports it.
    view: pager
    moment:
      when: ["stat:pager_down{target=payments} > 0", "stat:pager_firing > 0.9"]
      window: 2s
      mark: the pager
      text: Payments are down, and this time the pager rings.
  - exercise: outside
    fixes: The blocked port
    problem: If no request reaches the shop, its metrics count no errors. Users get no pages, and no alert fires.
    quantity: alerts while the port is blocked
    baseline: no probe
    given: 0
    result: {check: 2, label: a probe from outside}
    conclusion: Users cannot reach either page, and only the probe from outside makes the pager ring.
    view: pager
    nodes: [blackbox, pager]
    moment:
      when: ["stat:pager_down > 1.9", "stat:pager_firing > 0.9"]
      window: 2s
      mark: the pager
      text: Users cannot reach either page, and the probe from outside makes the pager ring.
  - exercise: burn-rate
    experiment: blip
    conclusion: A burn rate ignores a blip, and reports a real outage sooner than a threshold that has to last.
    view: pager

answers: answers.yaml
exercises:
  - id: average
    title: One request in twenty
    text: |
      The payment service freezes, so every payment fails. One request in twenty is a payment. There is one alert rule: `ManyErrors` fires if more
      than 10% of all responses are errors. How many alerts arrive at the pager within ten seconds?
    predict:
      number:
        unit: alerts
        min: 0
        max: 100
        measure:
          steps:
            - *calm
            - *clear
            - inject: [pause, payments]
          settle: 10s
          command: &alerts
            node: pager
            run: [/ddsctl, node, fetch, "http://localhost:8080/metrics"]
            match: '(?m)^pager_alerts (\d+)$'
        tolerance: {absolute: 0.5}
    hints:
      - text: What percentage of *all* responses are errors?

  - id: by-service
    title: An alert for each service
    points: 3
    needs: [average]
    text: |
      Make a copy of the lab (`ddsctl lab init alerting ./my-alerting`) and run it in the lab's place (`ddsctl lab up ./my-alerting`). Change
      `rules.yml` so that each service has an alert of its own, and apply the change (`ddsctl lab apply ./my-alerting`). In PromQL, `sum(...)` adds up
      all series, and `sum by (code) (...)` adds up those with the same label `code`. The label `service` is `shop` or `payments`. The check freezes
      one service after the other. Its alert must arrive within eight seconds, and resolve within ten seconds of its recovery.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: no alert arrives while everything works
          figure: alerts
          steps:
            - *clear
            - wait: 5s
          within: 20s # until the alerts of an earlier check are over
          command: &silent
            <<: *alerts
            number: {max: 0}
        - text: an alert arrives when the payment service freezes
          figure: alerts
          steps:
            - inject: [pause, payments]
            - wait: 8s
          command: &heard
            <<: *alerts
            number: {min: 1}
          weight: 2
        - text: a second alert arrives when the shop freezes
          figure: alerts
          steps:
            - inject: [pause, shop]
            - wait: 8s
          command:
            <<: *alerts
            number: {min: 2}
        # An alert for the average of both services would still be firing, however low its threshold is.
        - text: the payment service has an alert of its own, which has ended while only the shop is frozen
          figure: alerts that have ended
          steps:
            - inject: [pause, shop]
            - wait: 3s
          command:
            node: prometheus
            run: [promtool, query, instant, "http://localhost:9090", 'count(max_over_time(ALERTS{alertstate="firing"}[25s]) unless ALERTS) or vector(0)']
            match: '=> (\d+)'
            number: {min: 1}
        - text: with simulated metrics, the alert of each service starts and ends in time, whatever its share of the requests is
          command:
            node: prometheus
            timeout: 1m
            run:
              - sh
              - -ec
              - &simulate |
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                # alert WANTED FROM TO ERRORS MESSAGE: do WANTED alerts fire between these seconds, if $service has ERRORS percent errors in second t?
                alert() {
                  series() {
                    echo "  - series: '$1'"
                    awk "BEGIN { printf \"    values:\"; for (t = 0; t <= $end; t++) { e = (\"$service\" ~ \"$2\") * ($errors); printf \" %d\", ($3) } print \"\" }"
                  }
                  end=$3 errors=$4 probe='job="probe",instance="blackbox:9115"' proxy='job="proxy",instance="proxy:8404"'
                  {
                    printf 'rule_files: [/etc/prometheus/rules.yml]\nevaluation_interval: 1s\ntests:\n- interval: 1s\n  input_series:\n'
                    for s in shop:$((20 - ${share:-1})) payments:${share:-1}; do
                      name="haproxy_backend_http_responses_total{$proxy,service=\"${s%:*}\""
                      series "$name,code=\"5xx\"}" "${s%:*}" "n += ${users:-1} * ${s#*:} * e"
                      series "$name,code=\"2xx\"}" "${s%:*}" "n += ${users:-1} * ${s#*:} * (100 - e)"
                    done
                    series "probe_success{$probe}" probe '!e'
                    series "up{$probe}" none 1
                    series "up{$proxy}" none 1
                    echo "  promql_expr_test:"
                    echo "  - expr: clamp_max(count(max_over_time(ALERTS{alertstate=\"firing\"}[$(($3 - $2))s])), $(($1 ? $1 : 1))) or vector(0)"
                    echo "    eval_time: $3s"
                    echo "    exp_samples: [{labels: '{}', value: $1}]"
                  } > test.yml
                  promtool test rules test.yml > log 2>&1 || { echo "$service: $5"; cat log; exit 1; }
                }
                eval "$0"
              - |
                for share in 1 $((5 + $(date +%s) % 11)); do # payments among 20 requests
                  for service in shop payments; do
                    alert 1 60 68 '100 * (t > 60)' "no alert after 8 seconds, if $share of 20 requests are payments"
                    alert 0 91 95 '100 * (t > 60 && t <= 80)' 'the alert still fires 10 seconds after the outage'
                  done
                  service='shop and payments'
                  alert 2 66 68 '100 * (t > 60)' 'both fail, but there are not two alerts'
                done
    hints:
      - text: The rule divides two sums. Both must be grouped by service.
      - text: "Write `sum by (service) (...)` instead of `sum(...)`, twice."
        cost: 1

  - id: no-traffic
    title: No requests
    text: |
      A firewall change blocks the proxy's port. No user reaches the shop, and no request reaches the proxy. Prometheus calculates the error rate: the
      proxy's errors divided by its responses, over the last 5 seconds. What is the result?
    predict:
      choices:
        - {key: a, text: "100%, because no user gets a page"}
        - {key: b, text: "0%, because there are no errors"}
        - {key: c, text: "no number, and no comparison with it is true"}
        - {key: d, text: "the last value before the change"}
    hints:
      - text: How many errors are there in the last 5 seconds? And how many responses?

  - id: outside
    title: Look from outside
    points: 3
    needs: [by-service, no-traffic]
    text: |
      *Black-box monitoring* tests a service from outside, as a user would. The blackbox exporter requests a shop page every two seconds. Its result
      is the metric `probe_success`: 1 if there was a page, and 0 if not. Add an alert to `rules.yml` in your copy, so that the pager rings within 15
      seconds when port 8080 of the proxy is blocked. A night without users is no reason to wake a person. Nor is a probe that fails for three
      seconds: with the line `for: 8s`, an alert fires only after its condition has been true for 8 seconds. Apply the change with
      `ddsctl lab apply ./my-alerting`.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: no alert arrives while the shop can be reached, even if it has no users and the probe fails for three seconds
          figure: alerts
          steps:
            - traffic: {workload: users, rate: 0}
            - wait: 10s
            - *clear
            - inject: [cut, "blackbox->proxy"]
            - wait: 3s
            - heal: true
            - wait: 3s
          command: *silent
        - text: an alert arrives when the port is blocked
          figure: alerts
          steps:
            - inject: [cut, "client->proxy", "blackbox->proxy", "pager->proxy", "host->proxy", --port, "8080"]
            - wait: 15s
          command: *heard
          weight: 2
        - text: with simulated metrics, only the probe causes an alert in a long night without users
          command:
            node: prometheus
            timeout: 1m
            run:
              - sh
              - -ec
              - *simulate
              - |
                service=probe users='(t < 60)'
                alert 0 60 400 0 'an alert fires although the shop can be reached'
                alert 1 130 145 't > 130' 'no alert after 15 seconds'
    hints:
      - text: An alert has a name (`alert`), a condition (`expr`) and a waiting time (`for`). Add a second one below the first.
      - text: "The condition is `probe_success == 0`."
        cost: 1

  - id: burn-rate
    title: Neither too early nor too late
    points: 5
    needs: [outside]
    text: |
      The pager counts an alert as a false alarm if the incident had less than 8 seconds of downtime, and as late after 15 seconds. Outages less than
      10 seconds apart are one incident, and their downtime adds up. Change the rules in your copy so that a long incident is reported in time, even
      if it consists of short outages, and a single short outage not at all. This applies to each service. Its alert must resolve within ten seconds
      of its recovery. All rules count, so remove those that you no longer need, but keep the one for the probe.

      With a *service level objective* (SLO) of 99%, 1% of requests may fail. That is the *error budget*. An error rate of 14.4% spends it 14.4 times
      too fast, which is a *burn rate* of 14.4. Use two conditions, connected with `and`: more than 14.4% errors in the last minute (`[1m]`), and also
      in the last 5 seconds. In production, these windows are an hour and five minutes.

      Apply the change with `ddsctl lab apply ./my-alerting`. The check freezes the payment service for 16 seconds, and the shop for 3 seconds.
      Later, it freezes the shop four more times in a row, for 3 seconds each.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: an alert for the long incident arrives
          figure: alerts
          steps:
            # Most errors of an earlier check must have left the last minute when the shop freezes.
            - run:
                node: prometheus
                run: [promtool, query, instant, "http://localhost:9090", 'sum(increase(haproxy_backend_http_responses_total{service="shop",code="5xx"}[33s])) or vector(0)']
                match: '=> (\d+)'
                number: {max: 200}
              figure: errors of the last 33 seconds
              within: 45s
            - wait: 10s
            - *clear
            - inject: [pause, payments]
            - wait: 16s
          command: *heard
        - text: no alert is late
          figure: late alerts
          command:
            <<: *alerts
            match: '(?m)^pager_late_alarms (\d+)$'
            number: {max: 0}
        - text: no alert is a false alarm
          figure: false alarms
          steps:
            - &freeze {inject: [pause, shop]}
            - &short {wait: 3s}
            - &thaw {heal: true}
            - wait: 12s
          command:
            <<: *alerts
            match: '(?m)^pager_false_alarms (\d+)$'
            number: {max: 0}
        - text: the alert ends when the service works again
          figure: new alerts
          steps: [*clear]
          command: *silent
        - text: an alert arrives when short outages of the shop add up to a long incident
          figure: alerts
          steps: [*freeze, *short, *thaw, &break {wait: 6s}, *freeze, *short, *thaw, *break, *freeze, *short, *thaw, *break, *freeze, *short, *thaw, *short]
          command: *heard
        - text: with simulated metrics, the alerts of both services follow the burn rate, and the probe still has its alert
          command:
            node: prometheus
            timeout: 2m
            run:
              - sh
              - -ec
              - *simulate
              - |
                for service in payments shop; do
                  alert 1 60 75 '100 * (t > 60)' 'no alert after 15 seconds'
                  alert 1 60 105 '100 * (t > 60 && (t - 61) % 9 < 3)' 'no alert for a series of short outages'
                  alert 0 60 90 '100 * (t > 60 && t <= 67)' 'an alert for a single outage of 7 seconds'
                  alert 0 91 95 '100 * (t > 60 && t <= 80)' 'the alert still fires 10 seconds after the outage'
                  alert 1 70 80 15 'no alert for 15 % errors'
                  alert 0 70 80 14 'an alert for only 14 % errors'
                done
                service=probe
                alert 1 60 75 't > 60' 'no alert after 15 seconds'
    hints:
      - text: How many seconds of downtime make up 14.4% of a minute? Compare this with the pager's limits.
      - text: The error rate in the last minute is the expression that you already have, with `[1m]` instead of `[5s]`. Write `A > 0.144 and B > 0.144`, and remove the rule `ManyErrors`.
        cost: 1
      - text: The command `ddsctl lab show alerting rules-budget.yml` prints a solution.
        cost: 2

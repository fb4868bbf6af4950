average:
  solution: {number: 0}
  wrong_numbers: [1]
  misconceptions:
    high: Every payment fails, but the rule does not look at payments. Which responses does it divide the errors by?
  explanation: |
    None. All payments fail, and these are 5% of all requests. The rule compares the average of all services with 10%, so it stays silent for as long
    as the payment service is down.

    A lower threshold does not solve this. With 1%, the alert would arrive. But it would also arrive if the shop had a few errors on a busy day, and
    it would still miss a service with one request in 200. The smaller a group of users is, the less an average shows of it. So measure each service,
    or each kind of request, on its own.

by-service:
  solution:
    about: The rule computes an error rate for each service, so that the healthy ones cannot hide a failing one.
    edits: [{file: rules.yml, old: sum(, new: sum by (service) (}]
  wrong:
    - about: a lower threshold for the average
      edits: [{file: rules.yml, old: "> 0.1", new: "> 0.01"}]
      fails: a second alert
    - about: a second rule for the average, with a lower threshold
      edits:
        - file: rules.yml
          new: |2
                  - alert: PaymentErrors
                    expr: |
                      sum(rate(haproxy_backend_http_responses_total{code="5xx"}[5s]))
                        / sum(rate(haproxy_backend_http_responses_total[5s])) > 0.01
      fails: an alert of its own
    - about: one alert for the average, with the name of the worst service
      edits:
        - {file: rules.yml, old: "> 0.1", new: "> 0.015"}
        - {file: rules.yml, old: "expr: |", new: "expr: |\n          topk(1, rate(haproxy_backend_http_responses_total{code=\"5xx\"}[5s])) and on()"}
      fails: with simulated metrics
    - about: two rules for the average, which guess the service from the fraction of errors
      edits:
        - {file: rules.yml, old: "> 0.1", new: "> 0.8"}
        - file: rules.yml
          new: |2
                  - record: errors
                    expr: sum(rate(haproxy_backend_http_responses_total{code="5xx"}[5s])) / sum(rate(haproxy_backend_http_responses_total[5s]))
                  - alert: PaymentErrors
                    expr: errors > 0.01 < 0.1 or errors > 0.99
      fails: whatever its share
  explanation: |
    `sum by (service)` returns one value for each service instead of one for all. Prometheus compares each of them with the threshold, and the alert has the label `service`. So the person on call also learns which
    service fails.

    In production, a proxy or a service mesh can often count by path, by customer or by region as well. Choose the groups that users would notice.
    Each further label multiplies the number of series, so avoid high-cardinality labels such as the user ID.

no-traffic:
  answer: c
  misconceptions:
    a: That is what users see. The rule only knows the responses that the proxy has counted, and a blocked request gets none.
    b: There are no errors, but a fraction also has a denominator. How many responses are there?
    d: Prometheus still reaches the proxy's metrics. It calculates the fraction again every second, from the last 5 seconds only.
  explanation: |
    Zero errors divided by zero responses is `NaN`, "not a number". `NaN > 0.1` is false, so no alert fires, although the shop is completely down.

    The proxy only counts what reaches it. A wrong DNS record, an expired certificate and a provider's network outage all look the same: the servers
    are idle, and all their metrics look fine.

outside:
  solution:
    about: A new alert fires if a probe from outside cannot reach the shop, whatever the shop's own metrics say.
    edits:
      - &probe {file: rules.yml, new: "      - alert: ShopUnreachable\n        expr: probe_success == 0\n"}
      - {file: rules.yml, new: "        for: 8s\n"}
  wrong:
    - about: no waiting time
      edits: [*probe]
      fails: no alert arrives
    - about: an alert for little traffic, instead of the probe
      edits:
        - file: rules.yml
          new: |2
                  - alert: FewRequests
                    expr: sum(rate(haproxy_backend_http_responses_total[5s])) < 10
                    for: 8s
      fails: no alert arrives
  explanation: |
    The probe is a request that always exists. If it fails, the shop cannot be reached, or it is down. It needs no users, so it also works at night.

    A probe knows only what it tests. This one does not notice that the payments fail. And it tests from where it runs: if it is in the same data centre as the shop, it does not notice that the data centre has lost
    its connection to the internet. So place it where the users are.

burn-rate:
  solution:
    edits:
      - file: rules.yml
        old: "> 0.1"
        new: >-
          > 0.144 and sum by (service) (rate(haproxy_backend_http_responses_total{code="5xx"}[1m]))
          / sum by (service) (rate(haproxy_backend_http_responses_total[1m])) > 0.144
  wrong:
    - about: a threshold with a waiting time
      edits: [{file: rules.yml, old: "> 0.1", new: "> 0.1\n        for: 9s"}]
      fails: short outages of the shop add up
    - about: only the long window
      edits: [{file: rules.yml, old: "[5s]", new: "[1m]"}, {file: rules.yml, old: "> 0.1", new: "> 0.144"}]
      fails: the alert ends
    - about: a burn rate for the shop, but a threshold with a waiting time for the payments
      edits:
        - {file: rules.yml, old: 'code="5xx"', new: 'service="payments",code="5xx"'}
        - {file: rules.yml, old: "> 0.1", new: "> 0.1\n        for: 8s"}
        - file: rules.yml
          new: |2
                  - alert: BurnRate
                    expr: |
                      sum(rate(haproxy_backend_http_responses_total{service="shop",code="5xx"}[1m]))
                        / sum(rate(haproxy_backend_http_responses_total{service="shop"}[1m])) > 0.144
                      and sum(rate(haproxy_backend_http_responses_total{service="shop",code="5xx"}[5s]))
                        / sum(rate(haproxy_backend_http_responses_total{service="shop"}[5s])) > 0.144
      fails: both services follow the burn rate
  explanation: |
    A burn rate connects the alert with what users lose. If all requests fail, the one-minute error rate reaches 14.4% after 9 seconds. If a third of
    them fail, it takes 26 seconds: a small problem leaves more time. An incident of 3 seconds uses up too little of the budget to wake a person.

    **Why not `for`?** A rule with a threshold and `for: 9s` is just as fast in the long incident. But `for` starts from zero whenever the errors stop
    for a moment. If a service fails for 3 seconds again and again, such an alert never fires. The one-minute window adds these outages up.

    **Why two windows?** After a long incident, the last minute contains errors for another minute. The short window resolves the alert as soon as the
    service recovers. A rule that requires both is called a *multiwindow alert*.

    **In production**, the budget is usually for 30 days. With a burn rate of 14.4, a service uses up 2% of it in one hour. A second alert with a
    lower burn rate and longer windows, such as 6 in six hours, finds problems that are small but persistent. A third one, such as 1 in three days,
    can wait until the next morning.

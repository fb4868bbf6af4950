version: 1
title: Alerts
chapter: 14
edition: 2
pattern: alerting
summary: You cause incidents in a shop, and a pager measures which alerts arrive, how late they are, and which ones are false alarms. Then you write better alert rules.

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
  - {from: prometheus, to: proxy, port: 8404, label: metrics}
  - {from: prometheus, to: blackbox, port: 9115, label: probe}
  - {from: blackbox, to: proxy, port: 8080, label: a page every two seconds}
  - {from: prometheus, to: alertmanager, port: 9093, label: alerts}
  - {from: alertmanager, to: pager, port: 8080, label: notifications}
  - {from: pager, to: proxy, port: 8080, label: "since when?"}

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

try:
  - run: curl -s http://127.0.0.1:21402/
    about: "the pager: which alerts arrived, and how long after the start of an incident"
  - run: ddsctl lab show alerting rules.yml
    about: the only alert rule
  - run: ddsctl lab show alerting
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  service:
    about: an alert for each service instead of one for the average
    files: {rules.yml: rules-service.yml}
  three-rules:
    about: three alerts to compare, a threshold, a threshold that must be exceeded for some time, and a burn rate
    files: {rules.yml: rules-three.yml}
  budget:
    about: an alert if a service uses up its error budget too fast, and one if the shop cannot be reached
    files: {rules.yml: rules-budget.yml}

exercises:
  - id: average
    title: One request in twenty
    text: |
      The payment service freezes, so every payment fails. One request in twenty is a payment. There is one alert rule: `ManyErrors` fires if more than 10 % of all responses are errors
      (`ddsctl lab show alerting rules.yml`). How many alerts arrive at the pager within 20 seconds?
    predict:
      number:
        unit: alerts
        min: 0
        max: 100
        measure:
          steps:
            - &clear
              run: {node: pager, run: [/ddsctl, node, fetch, --method, DELETE, "http://localhost:8080/"]}
            - inject: [pause, payments]
            - wait: 18s
          settle: 2s
          command: &alerts
            node: pager
            run: [/ddsctl, node, fetch, "http://localhost:8080/metrics"]
            match: '(?m)^pager_alerts (\d+)$'
        tolerance: {absolute: 0.5}
    hints:
      - text: What percentage of *all* responses are errors?
    explanation: sealed:bvpOfg0GjAl0qFmPFdNJXw5Ke3h7ptlhoyR0dEbpSpNHWcxEgjf1rMbekLDXXMHsqYUDPLVzhjJhHXHmkHWPRq6c1EWzy0p1iBdXkdWu4N+Aou++HUpsRxo2+Cqz7YsFhWnc2z1r/VsN/t/ZkzXrui3gQQducAiVoAz6QiZirkz80xMw8iFbyIwn4+r4WV9FqTU+WrXLJjPjWnlG+loqkJj+JYRy4lcHZ+qoCRU25lztmyhE6/cDDsjYz0dS/przxQdh8XSHX9hhFgFlVg/7ABecdMUlVU36EMGSv9RkSrbHtQ+8i3nyiCBK3Lc7mte6jwBHB1/qUJdrjGjE6YsJWz7ZAxcVbN0heOY0C+nxxMMHPTONnNoQ017JTPDG+u3x0Xb59N3wocohtaIQ4ihnqoyzcA5sc4vK7c3CX7KvEHCIshLwDHIjzba8/d5m+OwrIv58U4Be5WoTXJh5Qsx8+MLP2YVkSFa7fwrLfrerlCB/lwHXCH85wxszxKZ+Ues0mbeOJbRBNk5Ha3KDFMiGpEorOSRaB9MEJ5jeLVrS6BplfC24PHw+F9oQRZC+nHXG13PhNSMI9dSeq8jNRmIb5gR4HTaBxd65bX1nY0OFTlIXjz0shrS2aP9H7uGoIPN5+CKKu/9X+PWlnwPZfQM3jszovNx7UocZq0r9vhi2s6lencyywAhPUttM4eqx+fQ4BLkW5Vu3gsCimsDCrP5OzL107O8Fh4eVHezYfYPJuk2KALG8fOP5iKItlL7tdVPynMKu0sTpxF8ntmQ

  - id: by-service
    title: An alert for each service
    points: 3
    needs: [average]
    text: |
      Make a copy of the lab (`ddsctl lab init alerting ./my-alerting`) and run it in the lab's place (`ddsctl lab up ./my-alerting`). Change `rules.yml` so that an alert also arrives if only the payments fail, and
      apply the change (`ddsctl lab apply ./my-alerting`). In PromQL, `sum(...)` adds up all series, and `sum by (code) (...)` adds up those with the same label `code`. The label `service` is `shop` or
      `payments`. The check freezes one service after the other.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: no alert arrives while everything works
          steps:
            - heal: true
            - wait: 10s
            - *clear
            - wait: 8s
          command: &silent
            <<: *alerts
            number: {max: 0}
        - text: an alert arrives when the payment service freezes
          steps:
            - inject: [pause, payments]
            - wait: 12s
          command: &heard
            <<: *alerts
            number: {min: 1}
          weight: 2
        - text: an alert arrives when the shop freezes
          steps:
            - heal: true
            - wait: 12s
            - *clear
            - inject: [pause, shop]
            - wait: 12s
          command: *heard
    hints:
      - text: The rule divides two sums. Both of them have to be made for each service.
      - text: "Write `sum by (service) (...)` instead of `sum(...)`, twice."
        cost: 1
    explanation: sealed:K62i+rs1FQKIvrKbLm9iJmNaQQxXCErUwIPDueElaUlVY9urNPc7VlRe0GBltLraH19xUxGp9tobdvMoG0IkzF5+5qRg+RX+DfGucKzRPC77bIMlZrzCA6TqzEp3luTV343fWy+XWy4ImoUR1CwCdIxCFJBA9C+S9yetBfYgyhh1jRDslYV0MISxakMy9CZ7kzGzxUhZPNf83BMVgI9vAYCy6aV63HqHsBugWgkCXm3sYmeotCET4hIdMn0himyltymn8MxH+HJbhQiej4aHaQDLGluE0PAgJCuk5sBeVyu7qiJlTOtvGWxG0Bf+IAX2HE5dnr1+dA4lvsu3CQerb7JMu+qeHn9OBzzNtr111pndqalRcbs/YBGEXEF2zfBWd4HobNDqzh1Xvc9vmKylDXn46gFew4fBie6B3Mx5LbXaWkztaDv6Zpgs2wT7uEVHlJw2Vx1gCqrTrzPLZaqBr4I991/yhsMfGNa69iQ9gyFFJF2UeZLdkcJlCcLTyRkmkcfxFppyndgHkKp1NOFTudj+H1iDy2piTGQDz0wiuIGMCcWuHKUFDeNqVhRvjNx6idxkImPh5c8yx93BdfSDXaBn6xhFsSiZ2PvpAE55jY5bpiH9aa1Iwf6YkXNLSkULHT/a9Kur6ahf8KzQaf+dvgsYBQd3owhvKAkU5IDfjVTo

  - id: no-traffic
    title: No requests
    text: |
      After a change to a firewall, port 8080 of the proxy is blocked. No user reaches the shop, and no request reaches the proxy. Prometheus calculates the fraction of errors among the responses of the
      last 5 seconds. What is the result?
    predict:
      choices:
        - {key: a, text: "100 %, because no user gets a page"}
        - {key: b, text: "0 %, because there are no errors"}
        - {key: c, text: "no number, and no comparison with it is true"}
        - {key: d, text: "the last value before the change"}
      answer: sealed:2ntjJHsDppvBBZQsWrHfCWq0Y4ULq7Vx/BQ9Rg
    hints:
      - text: How many errors are there in the last 5 seconds? And how many responses?
    explanation: sealed:mRAGD0mv25zXM0HtKeayhMfdSq21L/p+V5ezB0kyTJj8D4fsJ7TnH7zdn6Mejm/Xr3J9/p4J8VpnWDS7i7nLqGY6T3CLqm8YIjZfZ0D+AEr/Exg5rnrLi8X1XDi6CHD6wM4W5e/9dx1EaQY4n0AbfJxjZhcmJG6wp+bxZEFAKCeJDk97h10+fTnkRWV7/eb6jagczt1V3sw6aTjzB97sEB3X+0UQqZgnTbK7kGansja2dc6mANeOKBHV+H5XgsTr5v4ZmjjHswF5NgzeFnk13zNLeBm+QK5HHo0YUho/AfDcgb8Htxi3lo+cwOjWqwNN9PBw/RmmMIGHc5afBA5KcUgglRXX/bU9T6f2XnbAqY+b230uKQEC7HNgLkNrdYxpHmypAoquAAn7+aaBh/ydoM9ql+dJojYlITsLoBDFuqYXMugtFEefyM/wiWlbWs1qr27F8+l4uA+Kj/FiGIaqK6fF2Azb9ZgeO6Tiw1UE0TYE92lLlvQNC80QoJ6w7Ol0pHI2NyWMl+e8nT950eh3SGScCW3/ALlsIBsgkm/sk9sK/Us

  - id: outside
    title: Look from outside
    points: 3
    needs: [by-service, no-traffic]
    text: |
      The blackbox exporter requests a page of the shop every two seconds, in the same way as a user. Its result is the metric `probe_success`: 1 if there was a page, and 0 if not. Add an alert to `rules.yml` in your
      copy, so that the pager rings when port 8080 of the proxy is blocked. A single failed attempt is no reason to wake a person: with the line `for: 8s`, an alert fires only after its condition has been true for 8
      seconds.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: no alert arrives while users reach the shop
          steps:
            - heal: true
            - wait: 12s
            - *clear
            - wait: 8s
          command: *silent
        - text: an alert arrives when the port is blocked
          steps:
            - inject: [cut, "client->proxy", "blackbox->proxy", "pager->proxy", "host->proxy", --port, "8080"]
            - wait: 18s
          command: *heard
          weight: 2
    hints:
      - text: An alert has a name (`alert`), a condition (`expr`) and a waiting time (`for`). Add a second one below the first.
      - text: "The condition is `probe_success == 0`."
        cost: 1
    explanation: sealed:ReuO5djFBu9De+tO23zFDg7Pi1YZsFItk5v8m+bNI9SXrgBV2OWj3hK5vH5qsL3ZC+IxrV4E/eRBGns/GoaL91xvmNHzDYhYdnqkbZiOrbM0Hed85d8cY9YWgWbl7gjh/5kSl32YArx5MzNQuOolSa22kMjZmAT8J4aAH/+U0kif8nV93ht9l5MvyN1wn9LCHE1S9doNRgT/YsWKZ7cOQtbsQ9J3SWxo6sEkNLCv/vpp0nx6I2Iyrk897dgYp8gsoJvUU7x+ad3WQ2NERXxRZ00KKZZZCqwtnf3Nvyi5Pms5xp4TGGvGnyUYGBJS7juUalAYBqnkqnXPvmTLi8bnBgr63zu4Q5Vx+/RXuT+hQSKzuKCbluwOb+Al6tncelLqC3p/P1MY5F8cJaGFLzaF1wLlKs04cuScj1gHuvAryMAn2BXXJtK86LC7sHVX5TCZFtMY6haHYBl1afBua14cfgvB0CXOL2+b/Z69DQKVaYXM3L83qN7LXAJERTb1RHR27om1HWxx8vJ1fwRtBjyWpONaAh1p0DRXy43z00aokmDcee10bvwzrKE/0i5MtvDSS+4ko70oaEc0u3Ia2iZ1bfNH

  - id: burn-rate
    title: Neither too early nor too late
    points: 5
    needs: [outside]
    text: |
      An alert is a false alarm if its service was down for less than 8 seconds, and it is late after 15 seconds of downtime. Change the rules in your copy so that the pager counts no false alarms, and no late or missed
      ones. All rules count, so remove those that you no longer need.

      A service may return errors for 1 % of its requests: that is its error budget. With 14.4 % errors, it uses up the budget 14.4 times too fast. Use two conditions, connected with `and`: more than 14.4 % errors in the last
      minute (`[1m]`), and also in the last 5 seconds. In production, these periods are an hour and five minutes.

      The check takes two minutes: the payment service freezes for 20 seconds, the shop for 3 seconds, and then the payment service for 3 seconds again and again.
    edit:
      files: [rules.yml]
      all: true
      checks:
        - text: an alert for the long incident arrives
          steps:
            - heal: true
            - wait: 12s
            - *clear
            - inject: [pause, payments]
            - wait: 20s
            - heal: true
            - wait: 12s
          command:
            <<: *alerts
            match: '(?m)^pager_missed_incidents (\d+)$'
            number: {max: 0}
        - text: it is not late
          command:
            <<: *alerts
            match: '(?m)^pager_late_alarms (\d+)$'
            number: {max: 0}
        - text: no alert is a false alarm
          steps:
            - inject: [pause, shop]
            - &short {wait: 1500ms}
            - &thaw {heal: true}
            - wait: 12s
          command:
            <<: *alerts
            match: '(?m)^pager_false_alarms (\d+)$'
            number: {max: 0}
        - text: an alert arrives when the payment service freezes again and again
          steps: [*clear, &freeze {inject: [pause, payments]}, *short, *thaw, &break {wait: 5s}, *freeze, *short, *thaw, *break, *freeze, *short, *thaw, *break, *freeze, *short, *thaw, *break]
          command: *heard
    hints:
      - text: For how long must a service be down until 14.4 % of a minute are over? Compare this with the limits of the pager.
      - text: "The fraction of errors in the last minute is the expression that you already have, with `[1m]` instead of `[5s]`. Write `A > 0.144 and B > 0.144`, and remove the rule `ManyErrors`."
        cost: 1
      - text: The command `ddsctl lab show alerting rules-budget.yml` prints a solution.
        cost: 2
    explanation: sealed:bKiXSCd7WLJbryTgUJ8ddHAFcMn/J85AKmHKPPtb0gl1TWnwerBwUN9rDvNJnPN1jkkyHi1/WVbYUwwRpJ89j/jiZr4W0XfKpaKh7sUqz3J8wvYYZJwCT9y/hh8dPnOucUwFObhHMm5pNifgIE+nBDiMFf5ODO0kCj09xekKqPZr/A3maNCXEeOlhZZ+/LH9Mmn/dElvnsiI6JJWrIIJlqvMl0ALWiVxgYhy+5WBHFFSWUMsDFaRKXcoLXlYitaP9wlzmfeRDoWO1DKDmk2PUnzhpmRejU1H6E7KogLbQxZzF8iy0SbZ/jlryF2c7U7/HkoaDLVz/dydXLODYDd1gxjYSAFalR71O6aB6LGC6oCQcxGG7CHYgyadKcEOR9GXz+xoYlaioOBHivBtmUTf+5E2PQ3iVW9J3KUwwdfVIw2gGuXZ4l3Kc7i55PIVKhHtUy8cfNJgol3d9HzCosiQbq0Hr10FGHZ3eyOjn0ye//ANWJCeqX7TQmji89WI4v8yZzHzuxNGw37Jba36AetkAF6z2Zxkj6raGXgkHR24wuUu/Tv8fK9sIVWYiAYgQOAurkxkcP7SHZVeo/EODZQJF1MehlrWF7YCy5gM7/8KJnQJ8RhT/tjwcb7fcTxK/ej89I0O5ziM+tZYlVzlE/vRvKnRpeTGCpT1Ed/hNf5LHoTYherVaXRZyey6mCH18cpcBPCs3jf0lX7xHdOnQedvnVRsWTpLZRHxgkafdzBJSej9wmqISiuUSTLD3VSusTDn4nS9bqCS+5hwyUaxLkNbdeudbGnkEMbWB8VMETvUqWWF388xyPknkQIpust9DnHkSSem1wkep5YRoffNp9e5YNgr12WBhVj4uRNFTw1a7Ejyr6ey9m1WluWVueoEwhbJ5z8mRrSi1bgkPdNwaSni+KitrUR6mDg/ZJ4Kxa3nCiQK2LJFonavfblLsnQV1i8+aSAOTyfqEAsCOTlTVN53+cCRz4HC/ni6Mk2DTjRIRW/Y0WcZgiihe+QAd0iFRMr5VuZI7uc50E8isfArEfhcfyVUjuPpWq1ZdJo+4mPibAPudBgpT/AIvTOchMnxvgFmGjDYzXDbemTmsrDOtuzW6rXz3D/SNt/BDLvn+mlid80PGGxJxk6H1AwkxDO+i+qXY13MDQtA8aYrNUvq8hslDiN7pArJYs5C0RCIQebo6SsnSTxYovJCtaF7V+AnNTwr0CwyLTqrv3WnnHo7+Emim8OUm92/Waw7zK7BtwS9fazxico7bNI/PXRlUC0kK74fViKX1SbNmNZOq9owXG4iRYCcOUy6CS32meuVARU7jq8cvVyJhSCe/iT5Ib1sFELkHP6DmUuEUe6Tw9BllYoyjA

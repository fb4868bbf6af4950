version: 1
title: Two logs, one schema
chapter: 4
pattern: adapter
summary: An adapter reads the logs of Redis and of a service with its own format, and writes records with one schema. You find out what happens to malformed lines, and to the logs while the adapter is down.

services:
  redis: {kind: redis, role: application}
  app:
    kind: odd-log
    role: application
    ready:
      - http: {port: 8080, path: /healthz}
  normalizer: {kind: syslog-ng, role: adapter}
  store:
    kind: log-store
    role: store
    ready:
      - http: {port: 8080, path: /healthz}
      # Ready when Redis has logged its start and the record has arrived.
      - http: {port: 8080, path: "/records?source=redis&level=notice&limit=1", body: redis}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: client, to: app, port: 8080, label: carts}
  - {from: client, to: redis, port: 6379, label: sessions}
  - {from: host, to: store, port: 8080, label: your queries}

workloads:
  # Each request writes one line to the log, and one in twenty crashes.
  - name: carts
    target: http://app:8080/cart/{number}
    arrival: {process: poisson, rate: 20}
    connections: 8
    timeout: 2s
    keys: {count: 100}
  # Redis logs connections, not requests, so each request opens a new connection.
  - name: sessions
    target: redis://redis:6379
    arrival: {process: poisson, rate: 5}
    connections: 8
    requests_per_connection: 1
    timeout: 2s
    keys: {count: 100, prefix: "session:"}

urls:
  - {service: app, port: 8080, scheme: http, label: the service with the unusual log format}
  - {service: store, port: 8080, scheme: http, path: /records.txt, label: all logs}

try:
  - run: curl --silent 'http://127.0.0.1:20441/records.txt?limit=5'
    about: the latest records of both services
  - run: curl --silent http://127.0.0.1:20441/counts.txt
    about: the number of lines written, and of records made from them
  - run: ddsctl lab show log-normalizer
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  fluentd:
    about: Fluentd does the same job; you need access to its official image
    compose: compose.fluentd.yaml

exercises:
  - id: normalizer-dies
    title: The normalizer dies
    text: |
      The container `normalizer` is killed and comes back ten seconds later. The services and their traffic continue. What happens to the lines that are written
      in the meantime?
    predict:
      choices:
        - {key: a, text: "they are lost, because nothing was reading them"}
        - {key: b, text: the services and their requests wait until something reads the lines}
        - {key: c, text: "all of them become records later, with the time at which they were written"}
        - {key: d, text: "all of them become records later, with the time at which they were read"}
      answer: sealed:XuH7j9Ygn8Acg5WMwAMg9r26LwQSPC1pjudqVg
    hints:
      - text: The services and the normalizer are connected by a volume, not by a network connection. And each well-formed line contains the time at which it was written.
      - text: "Try it: `ddsctl fault inject kill normalizer --for 10s`, then `curl --silent 'http://127.0.0.1:20441/counts.txt?settled=20s'`"
        cost: 1
    explanation: sealed:XiOCrEBDFrSXs43bb7Sx5UdgIPPAIssPl+sB7uYV/n37P/sde/Z+HThdL6rfaGd+3mDTWRVxzQmPrY8XMJreXpaHppBn9q0+lBFWer+YX6QFo114zfC7eMGM8c5m2W8TjUGMyUFc9gFqKcgKuUUlSXk9N3XFIibh1OvGc3LPJN/BJ3i832pUdjoj2e6bZiAUlFhcQD9uZU70dTHeSqrBvS2/gG0OrBdryZ4jLBSu0MWg9W+vVTF2m97jJXu+o7kleNfzuCxi7trk8m/E+IadaK3WBbudT8Fd8Wwvp3mrvv/zYyiEBlVn7EBF7pNBnz5HcCbcD0ERDtZ0VZRWFBVo9Mj7L9KeGke7XiQmPJAU7qqznJTi3oQgJP5LUa/hfmOr4+jXavos93vLCJ7adwQVdQWogm8CCVeIjPA+8Mpig8GPxaTDK/NlSkS6Wi2W9S3T14uG1CSLUVx+HLySm5yUlwx44tauW7Dm2AP7U6zU3O+fZYdDDPjzHpqtdIwjqdXTcqEkyL9Pq1iVsQmeZMdXwAt7PAbib0zjwZx6C7ZFScIQk6BgpdFjK54a+8Oxr+uXUUof2LVxI2IB40u5hFcBkQS4yz8BvysRPdVLvFh6PtUvLnC49FIfHy+9wh8p6yLuu+ugnu6FU6aPhqpHBxRvTW2701JMvhrzpkSy6HIyHYIrDh62Eqbm4v+EryI4qQzxUYf52CGCrXJWWoAPmahFIH0F2bcXLAKiBcF8VfWtRR/rbCmhoMBJT4rw6WJKaozKRiLHEmO269wfG6UB+YwQr1XHHKmIfjZ7bvw/ruFoGea011bkvNwPoO3KE6d9VwlC/X7f6gDqgzA7SvlyioEXV8nuL2N6TboEQk+3bI+3u6KILDXP4CjCpDdJVPxJQ1k6d6jaFZdx2POoTg7cf5Oi05C9uzRCyALcAOlffZ1mnLMcE5AN7gRrWg

  - id: malformed-share
    title: The percentage of malformed records
    points: 2
    text: |
      One request in twenty to `app` crashes, and its log line is followed by a stack trace of four lines that have no format at all. What percentage of the
      records from `app` is marked as malformed?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          # Enough requests that the time since the last crash does not matter.
          steps:
            - traffic: {workload: carts, rate: 200}
          settle: 6s
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"]
            match: '"source":"app".*?"malformed_percent":([0-9.]+)'
            number: {min: 0}
        tolerance: {absolute: 1.5}
    hints:
      - text: How many lines do twenty requests write in total?
      - text: Twenty-four, and four of them are malformed.
        cost: 1
    explanation: sealed:KwQLQ25HjwEenGKg/IkZKaaAoz6CfTvutqz843a3EoBnMNHjlq/meMom+7syIKFVLHJM1C1pX80LVfHtMq1i4pWt4voTXzr9bhSh+wCRzGvmm8ekuk3XekjtQn95lAbzY/T9cQLr/N/6iGv/wORaEo+3FIkmX1qQ9p9uS+sTA40Jum+y/giM7wQyN8BH90uPj9KwojajCmUArAd4AUS1z/LC4ou0E0Ifo0MlkyktW9HCpZi5Iu7XFct16wvXZzCv25FIn1CZOo4jRS6vPN6e4kHWPc+JumtVL9dsVwn2PAmUwfeUAUAOZ2WbCPGSZzalvfsS2cqplgodtQxu15sgTNBHk3TdyhbKGMVyfGRp3IIugcOhATa2YedKnwJ3qFZEGN4SvgDl+5yN411URj2WFmyXyUSZKuzc1kq0o/m1z21q1Ovdt3k4kuWGWzmb2stf0vNHMZgiC6ULC24m4qhBGFKF/5I4CUTCV1vDhLcc1VvWTDbpTeVBgKOyAjgmxyA2HiJncES4dc442voiaIpA138Wq3H0qlvVepP4FONuENCbCEfkB7aeU1cavxZ9Vsd/CwaQI6uEFS2TnyK8rIxjQ8JxUio7aIoRj7ExKYjKfj7FHyK5viryjxLOSCnqonhh8AvuDxa0XFwhMog+h6ROVI3uVgjmbiPkottHZGwRFxPMNHFuACDyJsmMYyTvRNUKB2Q4+mIUBgiPpn6/6zeUN2PawEjVMvMwI2VK5MZBGjST6kIhD6znVIA70QqJRfdrsKdhgz+HShutPOURT5mN

  - id: lost-and-found
    title: An unexpected line
    points: 2
    text: |
      When Redis reports a crash, it also writes one event as several lines. Make Redis write a line that contains only the words `lost and found`, without a
      timestamp in front of them. Check that the line becomes a record.
    do:
      all: true
      checks:
        - text: the line has become a record that is marked as malformed
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/records?source=redis&malformed=true&text=lost+and+found"]
            match: '"message":"lost and found"'
          within: 5s
        - text: there is exactly one record for each line
          steps:
            - traffic: {workload: carts, rate: 0}
            - traffic: {workload: sessions, rate: 0}
          command:
            node: store
            run: [/ddsctl, node, fetch, --timeout, 20s, "http://127.0.0.1:8080/counts?settled=15s"]
            match: '"settled":true'
            timeout: 25s
    hints:
      - text: "`redis-cli DEBUG LOG TEXT` makes Redis write a text to its log unchanged. What happens if the text contains a line break?"
      - text: "In bash, `$'...'` turns `\\n` into a line break: `ddsctl lab exec redis redis-cli debug log $'first\\nlost and found'`"
        cost: 1
    explanation: sealed:J0yqGFfUXs7h1L+sFOHkqYzmqWShLd2J03JOxeZz45FD6iiZiRGnWUi8I//X4VjfZX4EG7dvpwX+IY0sWukymg2mNJ7pj81ICl+9qphkqUVxQTnHjVxK6EYKn0VZxIPDbLJDH4e2ymIwBiCT7JGabvMtpdG3zHiu3EMxHnHkBemx7Rxd2elJ9PbIDIEy1IBHN/EBhshBoVNTveZ2Kilnhk95NXcHbHlzvSoZXCPiaGH+mbYgPT/Zo9BVIWeWNdH4YOWHhdPXvFffOuZjPOU6c3FHvcPcgqGEnnZ+HdKwPj+vvU3nC5CmMDJL417VreQ9Up+APe76Sw2IDuGctF3phYU76PBS/fXgSAExvKTJhdpb977hGh0Xi+/HNfzYf96g/wKIxB7otFOcEs9npBmhxokNe2NNdLbLU1BcBxJjG0JkuCoOp/+Ku3Nvy189cRTsPMi5gC5c2m5FvnqfFJroYYlAb3g41YGMZu2GszFo3C3bCdW6HK98t47aA5qlIygnqGhXgDJD7JjYaRPegmlxiMPqypG6BSgW11uokROBTWvpUF97e43G4sLVqapjKvXI8Gc/uhcRFN+nX1qFyNsWmxgXdgmebNdiQ67LSTWaAkSP5i62KKiswT91+6iQa5TqN73keF9sVhWtU7d2BVK252S7zBcLc+SSRUD4wOR2lp6aW+g0eVKYEpLcsv+NxYfEFyydFUFGvCI7RCJKZD1cpYveXuWJt+QOtEcPoRwfHSOcNTMfiusb6A

  - id: oops
    title: Teach it a new log level
    points: 3
    needs: [malformed-share]
    text: |
      A new version of the service uses the log level `OOPS` for errors. The normalizer does not know this level and marks such lines as malformed. Try it:
      `curl --silent --request POST 'http://127.0.0.1:20440/log?level=OOPS&text=disk+on+fire'`.

      Make a copy of the lab (`ddsctl lab init log-normalizer ./my-log-normalizer`). Change `syslog-ng.conf` so that these lines become well-formed records with the level
      `error`, and apply the change (`ddsctl lab apply ./my-log-normalizer`).
    edit:
      files: [syslog-ng.conf]
      all: true
      checks:
        - text: a line with OOPS becomes a record with the level error
          steps:
            - run: {node: store, run: [/ddsctl, node, fetch, --method, POST, "http://app:8080/log?level=OOPS&text=checked+oops"]}
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/records?malformed=false&level=error&text=checked+oops"]
            match: '"message":"checked oops"'
          within: 5s
          weight: 2
        - text: a line with an unknown level is still malformed
          steps:
            - run: {node: store, run: [/ddsctl, node, fetch, --method, POST, "http://app:8080/log?level=WHATEVER&text=checked+whatever"]}
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/records?malformed=true&level=unknown&text=checked+whatever"]
            match: checked whatever
          within: 5s
        - text: a warning is still a warning, and all records match the schema
          steps:
            - run: {node: store, run: [/ddsctl, node, fetch, --method, POST, "http://app:8080/log?level=WARN&text=checked+warning"]}
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/records?malformed=false&level=warning&text=checked+warning"]
            match: checked warning
          within: 5s
    hints:
      - text: "You need to change two places: the pattern that describes a line, and the mapping of log levels."
      - text: Use `(?<mark>DEBUG|INFO|WARN|ERROR|OOPS)`, and add one more line `set("error" ...)` in `r_app_level`.
        cost: 1
    explanation: sealed:aqXezyY04Lg1FZNHdj1hlyvqrvJsjaY5GxgsMkWoiwi/XvEqOaN3ZihqmFjff9lRQHCqo0TrGfkYWGomJsWvlCxN6xbGXyRHO6wPHdqS277MXg2ldZxHNDqf/w+uAdrWTD73o6FzF8q3CcdN296mb/AuY4dWTEvTdUmOVceJ70gTnBe9qvFsJr+WRi41KLCzwzJuvUFETugLEVRpVCc9N77JgCY96n+65yCi4rHatQlkBFzbwy8er+cTRUvhRaOHL46lGxRsGQ0thLK3itcPUwzW1Vb1DnJFRbVaft1LN/XwEJufJijoNoOjm2hnDeCyy6D9ZJ97W6GfWwCoEusr9n6vo9TL2MB8r2kB/ID1sZnfFHbJ6mWjEKgjwg1yV0ygXp/lOHIvafZKcycINmiiSYyOsZkL+QTvvOX5mb5prfzbScVTbGwJJfID7m2pQRiLCaPIsGAJQbpiunNvlaSJ8v0nSldlZIQR5FQJleKavuLamN9T1uZgBPoS5zciLjMjWLz9Vu78e3D7dnx7fqHgYZRx5cNQ0AYGi4MQkU1O3BkSRgsfz7LSKPrtjZEoquJqLcWpKpzKq4aiCk7gU3qWpxOk9SF4O6kRPf5oy9QxrB0dUdsn2nF4UG98vj4HQzNH6ug81FaPQFrKX67+wpcs7A

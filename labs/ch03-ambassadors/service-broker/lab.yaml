version: 1
title: Service discovery and failover with a broker
chapter: 3
pattern: ambassador
section: Using an Ambassador for Service Brokering
terms: [ambassador, service broker, service discovery, service registry, health check, failover, asynchronous replication, replication lag]
summary: An ambassador finds the application's database in any environment. Kill the database, and measure how long the failover takes.

services:
  program: {kind: install, role: init}
  broker:
    kind: service-broker
    role: ambassador
    machine: client
    ready:
      - http: {port: 8080, path: /healthz}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  mysql-1:
    kind: mysql
    role: database
    stats: {user: app, password: lab}

links:
  - {from: host, to: broker, port: 3306, label: your client}
  - {from: host, to: broker, port: 8080, label: your browser}
  - {from: client, to: broker, port: 3306, label: the application}
  - {from: broker, to: mysql-1, port: 3306, label: its database}

workloads:
  # The application: it knows one address, a user and a database. Three of four requests read an order, one creates an order.
  - &shop
    name: shop
    target: mysql://app:lab@broker/shop
    arrival: {process: poisson, rate: 40}
    connections: 8
    timeout: 1s
    keys: {count: 1000, prefix: "customer-"}
    values: {size: 100}
    mix:
      - {operation: statement, weight: 3, statement: "SELECT customer FROM orders WHERE id = {number}"}
      - {operation: statement, weight: 1, statement: "INSERT INTO orders (customer, receipt) VALUES ({key}, {value})"}

urls:
  - {service: broker, port: 8080, scheme: http, path: /status, label: what the broker found}
  - {service: broker, port: 3306, scheme: mysql, label: "the database, wherever it runs"}

experiments:
  - name: move
    label: move the database
    about: the catalogue names a new server, and two seconds later the old one is shut down
    condition: The old server stops 2 s after the new one is announced.
    view: servers
    needs:
      - &list
        run: {node: broker, run: [/ddsctl, node, etcd-client, --endpoints, "http://catalogue:2379", put, services/mysql, "mysql-1:3306 mysql-2:3306"]}
      - &healthy
        run:
          node: broker
          run: [/ddsctl, node, fetch, --timeout, 40s, --until, '("well":true,"failures":0.*){2}', "http://127.0.0.1:8080/status"]
          timeout: 45s
      - *list
      - &moved
        run: {node: broker, run: [/ddsctl, node, fetch, --until, '"current":"mysql-1:3306"', "http://127.0.0.1:8080/status"], timeout: 15s}
    steps:
      - run: {node: broker, run: [/ddsctl, node, etcd-client, --endpoints, "http://catalogue:2379", put, services/mysql, "mysql-2:3306"]}
      - wait: 2s
      - inject: [kill, mysql-1]
    window: 7s
    figure: failed requests
    value: failed{workload=shop}
    price_in_words: Each query takes one more hop, through one more part that can fail.
    designs:
      - {label: a fixed address, variant: fixed-address}
      - label: connect via the broker
        variant: cloud
        should: help
        why: The broker follows the catalogue. Only requests on the connections that it closes fail.
  - name: dead-database
    label: kill the database
    about: the broker can only use the servers that it knows
    condition: The broker fails over after five failed checks, one per second.
    view: servers
    # The broker does not fail back by itself, but a new one starts with the first healthy server.
    needs:
      - run:
          node: broker
          run: [/ddsctl, node, fetch, --timeout, 40s, --until, '"mysql-1:3306","well":true,"failures":0', "http://127.0.0.1:8080/status"]
          timeout: 45s
      - inject: [restart, broker]
      - {<<: *moved, within: 20s}
    steps:
      - inject: [kill, mysql-1]
    lasts: true
    window: 12s # a failover takes five failed checks
    figure: failed requests
    value: failed{workload=shop}
    price_in_words: Twice the servers, and the spare can lack the latest orders.
    designs:
      - label: one database
      - label: add a spare database
        variant: cloud
        should: help
        why: Requests fail for five seconds, and then the broker fails over to mysql-2.

try:
  - label: ask the broker
    run: curl -sS http://127.0.0.1:20321/status.txt
    about: the environment, and the server that the application uses

variants:
  cloud:
    about: a catalogue of services, and two databases that replicate each other
    compose: compose.cloud.yaml
    services: &cloud
      catalogue: {kind: etcd, role: catalogue}
      register: {kind: etcdctl, role: one-shot}
      mysql-2: {kind: mysql, role: database, stats: {user: app, password: lab}}
  fixed-address:
    about: the same cloud, but the application connects to mysql-1 without the broker
    compose: compose.cloud.yaml
    services: *cloud
    workloads:
      - {<<: *shop, target: "mysql://app:lab@mysql-1/shop"}

views:
  - name: servers
    title: database health, as the broker sees it
    widget: lanes
    window: 30s
    series:
      - {value: "stat:broker_server{state=current}", row: "{host}", part: in use}
      - {value: "stat:broker_server{state=suspect}", row: "{host}", part: fails checks}
      - {value: "stat:broker_server{state=spare|dead}", row: "{host}", part: "{state}"}
      - {value: "succeeded > 0", row: application, part: works}
      - {value: "failures > 0", row: application, part: gets errors}
    tones: {in use: good, fails checks: warn, spare: idle, dead: bad, works: good, gets errors: bad}
    note: the broker is read every two seconds

lesson:
  - show: On a laptop
    claims:
      - {text: the broker has found the local database, prints: '(?m)^environment +local\s+current +mysql-1:3306'}
      - {text: application requests that fail, expect: "errors{workload=shop} < 2%"}
  - exercise: without-a-second
    question: The only database that the broker knows dies. How many requests fail?
    quantity: failed requests
    baseline: before mysql-1 died
    conclusion: The broker has no other database to fail over to.
    view: servers
    moment:
      when: ["stat:broker_server{state=suspect} > 0.9", "failures > 0", "succeeded == 0"]
      window: 2s
      mark: application
      text: The application gets errors even before the broker has declared the server dead.
  - show: In the cloud
    experiment: move
    conclusion: An application with a fixed address fails when its database moves. Behind the broker, it follows.
    view: servers
    variant: cloud
    # These steps move the application to mysql-1. The broker chooses when the list changes, and only among healthy servers.
    needs:
      - *list
      - *healthy
      - *list
      - *moved
    claims:
      - {text: the catalogue lists two databases, prints: "mysql-1:3306 mysql-2:3306"}
      - {text: the broker uses the first one, prints: '(?m)^environment +cloud\s+current +mysql-1:3306'}
      - {text: application requests that fail, expect: "errors{workload=shop} < 2%"}
  - exercise: move
    view: servers
    moment:
      when: ["stat:broker_server{host=mysql-2, state=current} == 1", "succeeded > 0", "failures == 0"]
      mark: mysql-2
      text: The broker has moved the application to mysql-2, and it works there.
  - exercise: failover
    question: The broker gives up after five failed checks. How long does a failover take?
    quantity: downtime until the failover
    code: Choosing a server
    view: servers
    moment:
      before: ["stat:broker_server{host=mysql-1, state=current} == 1"]
      after: ["failures > 0"]
      when: ["stat:broker_server{host=mysql-2, state=current} == 1", "succeeded > 0", "failures == 0"]
      mark: application
      main: true
      text: The application got errors until the broker gave up on mysql-1. Now it works again, on mysql-2.
  - exercise: last-orders
    question: mysql-1 confirms an order, and dies before its replica mysql-2 has it. What happens to the order?
    answered_by: A replica that is behind
  - show: A replica that is behind
    quantity: copies of the confirmed order on mysql-2
    readings:
      - {label: while mysql-1 is dead, match: 'orders of Ann: (\d+)', unit: orders}
      - {label: after mysql-1 is back, match: '(?s)orders of Ann.*orders of Ann: (\d+)', unit: orders}
    conclusion: The order is missing after the failover, but mysql-2 fetches it when mysql-1 comes back with its disk.
    conclusion_if: [while mysql-1 is dead == 0, after mysql-1 is back > 0]
    view: servers
    variant: cloud
    needs:
      - *list
      - *healthy
      - run: {node: mysql-1, run: [mariadb, --user=root, shop, --execute, "DELETE FROM orders WHERE customer = 'ann'"]}
    claims:
      - {text: "without mysql-1, the confirmed order is missing", prints: 'orders of Ann: 0'}
      - {text: "with mysql-1, it arrives", prints: '(?s)orders of Ann: 0.*orders of Ann: 1'}
  - show: The catalogue dies
    view: servers
    variant: cloud
    claims:
      - {text: the broker reports the problem, prints: '(?m)^problem +ask the catalogue'}
      - {text: it still has a database, prints: '(?m)^current +mysql-\d:3306'}
      - {text: application requests that fail, expect: "errors{workload=shop} < 2%"}
    moment:
      when: ["state{node=catalogue, state=down} == 1", "succeeded > 0", "failures == 0"]
      window: 5s
      mark: application
      text: The catalogue is dead, and the application keeps using the last known server.
  - exercise: patience
    quantity: downtime until the failover
    baseline: after five failed checks
    result: {check: 2, label: after eleven checks, unit: s, before: failover}
    conclusion: The broker now tolerates a pause of six seconds. The price is a longer outage when the database is really dead.
    conclusion_if: [measured > baseline]
    code: Counting failed health checks
    view: servers
  - show: No way back
    quantity: the broker after mysql-1 has recovered
    readings:
      - {label: mysql-1 is healthy, match: '(?m)^mysql-1:3306 +(true|false)'}
      - {label: the application uses, match: '(?m)^current +(\S+)'}
    conclusion: The broker stays with the spare, because each switch closes all of the application's connections.
    code: The broker's loop
    view: servers
    variant: cloud
    needs:
      - *list
      - *healthy
      - *list
      - *moved
    claims:
      - {text: mysql-1 is healthy again, prints: '(?m)^mysql-1:3306 +true +0'}
      - {text: the application stays on mysql-2, prints: '(?m)^current +mysql-2:3306'}

answers: answers.yaml
exercises:
  - id: without-a-second
    title: The only database dies
    points: 2
    text: |
      The application connects through a broker, which knows only one database. That database dies and stays down. What percentage of the
      application's requests fail from then on?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, mysql-1]
          settle: 1s
          window: 3s
          value: errors{workload=shop}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: Which other server could the broker use? `curl http://127.0.0.1:20321/status.txt` lists the servers it knows.

  - id: move
    title: Move the application
    points: 2
    needs: [without-a-second]
    variant: cloud
    text: |
      In the variant `cloud`, `mysql-1` needs maintenance. Move the application to `mysql-2`, and keep `mysql-1` as its spare. Use the catalogue,
      so that nothing has to stop or restart. Both databases must be healthy afterwards. This command reads the catalogue, and `put KEY VALUE` writes to it:

          ddsctl lab shell -- etcdctl get services/mysql
    do:
      all: true
      checks:
        - text: the catalogue lists mysql-2 first, and the broker uses it
          command:
            node: broker
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/status"]
            match: '"environment":"cloud","current":"mysql-2:3306".*"servers":\[\{"address":"mysql-2:3306"'
          within: 3s
        - text: the broker still has mysql-1 as a healthy spare
          command:
            node: broker
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/status"]
            match: '"address":"mysql-1:3306","well":true,"failures":0'
          within: 8s # a server that was killed has to repair its tables first
        # The gap is the time for which the previous server had not answered. A restart of the broker resets the switches.
        - text: the catalogue caused the last move, not an outage or a restart (otherwise, move the application back and try again)
          command:
            node: broker
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/status"]
            match: '"switches":[1-9]\d*,"gap_seconds":([0-3][.,]|[\d.]+e-)'
        - text: the application's requests succeed
          expect: errors{workload=shop} < 3%
          window: 3s
          within: 5s
    hints:
      - text: The catalogue lists the servers in order of preference. If you change the list, every application follows.
      - text: '`ddsctl lab shell -- etcdctl put services/mysql "mysql-2:3306 mysql-1:3306"`'
        cost: 1

  - id: failover
    title: Failover time
    points: 3
    needs: [move]
    variant: cloud
    text: |
      A *failover* moves clients from a failed server to a spare. The broker checks each database once a second, and declares one dead after five
      failed health checks. `mysql-1` dies, and `mysql-2` is ready. How many seconds after the last successful check does the broker fail over?

      The check moves the
      application to `mysql-1`, kills that server, and reads the time that the broker measured.
    predict:
      number:
        unit: s
        min: 0
        max: 600
        measure:
          steps:
            - *list
            - *healthy
            - *list
            - *moved
            - wait: 6s # until the view has shown that mysql-1 is in use
            - inject: [kill, mysql-1]
            - run: {node: broker, run: [/ddsctl, node, fetch, --timeout, 30s, --until, '"current":"mysql-2:3306"', "http://127.0.0.1:8080/status"], timeout: 35s}
          settle: 1s
          window: 3s
          value: last(stat:broker_gap_seconds{service=broker})
        tolerance: {absolute: 2}
    hints:
      - text: One failed check does not prove that a server is dead. The flag `--fall` in `compose.yaml` says how many the broker waits for.
      - text: "Try it: `ddsctl fault inject kill mysql-1 --for 10s`, and a few seconds later `curl http://127.0.0.1:20321/status.txt`."
        cost: 1

  - id: last-orders
    title: The last orders
    text: |
      In the cloud, each database fetches the other's changes in the background, and continues from its last position after an interruption.

      `mysql-1` confirmed an order to the application and died a moment later, before `mysql-2` had received that order. The application now uses
      `mysql-2`. What happened to the order?
    predict:
      choices:
        - {key: a, text: "this cannot happen: an order is confirmed only when both databases have it"}
        - {key: b, text: "it is missing now, but mysql-2 gets it when mysql-1 comes back with its disk"}
        - {key: c, text: "it is lost for good, because mysql-1 discards what mysql-2 does not have"}
        - {key: d, text: "the broker has kept it, and sends it to mysql-2"}
    hints:
      - text: Which server fetches the missing changes from the other? Does the first server wait for that before it confirms an order?
      - text: The order is on the disk of `mysql-1`, and `mysql-2` keeps trying to connect to that server.
        cost: 1

  - id: patience
    title: Do not fail over too early
    points: 3
    needs: [failover]
    variant: cloud
    text: |
      A database that does not respond for six seconds is not necessarily dead. Its disk may have been busy, and every failover has a cost. Make the
      broker tolerate every pause of six seconds, but still fail over within sixteen seconds if the database is dead. Both must be true no matter when
      the trouble begins. A check times out after half a second: do not set `--check-timeout`.

      1. Make a copy of the lab: `ddsctl lab init service-broker ./my-service-broker`
      2. Change the broker's `command` in `my-service-broker/compose.yaml`.
      3. Apply the change: `ddsctl lab apply ./my-service-broker --variant cloud`
    edit:
      files: [compose.yaml]
      settings: [services.broker.command.--fall, services.broker.command.--check-every]
      all: true
      checks:
        - text: the timeout of a check is still half a second
          file: {path: compose.yaml, match: '^[^#]*--check-timeout\b', absent: true}
        # The broker measures the gap from the last successful check, so the moment of the kill does not matter.
        - text: a dead database always causes a failover within sixteen seconds
          figure: time until the failover
          unit: s
          steps:
            - *list
            - *healthy
            # mysql-1 has to survive, because the commands below run in it.
            - run: {node: broker, run: [/ddsctl, node, etcd-client, --endpoints, "http://catalogue:2379", put, services/mysql, "mysql-2:3306 mysql-1:3306"]}
            - run: {node: broker, run: [/ddsctl, node, fetch, --until, '"current":"mysql-2:3306"', "http://127.0.0.1:8080/status"], timeout: 15s}
            - inject: [kill, mysql-2]
          command:
            node: mysql-1
            run:
              - bash
              - -c
              - |
                while ((SECONDS < 19)); do
                  { printf 'GET /status HTTP/1.0\r\n\r\n' >&0; read -rd '' status; } <>/dev/tcp/broker/8080
                  if [[ $status =~ \"current\":\"mysql-1:3306\".*\"gap_seconds\":([0-9.]+).*\"well\":false,\"failures\":([0-9]+) ]]; then
                    echo "${BASH_REMATCH[1]} s, ${BASH_REMATCH[2]} failed checks" | tee /tmp/failover
                    exit
                  fi
                  sleep 0.2
                done
                echo "the broker has not failed over"
                exit 1
            timeout: 30s
            match: '^([\d.]+) s'
            number: {max: 16.7} # the last check may have to time out
        # A real pause would pass or fail by luck. The worst one lasts from the first failed check to the timeout of the last.
        - text: the broker tolerates a pause of six seconds, even one that begins just before a check
          figure: tolerated pause
          unit: s
          command:
            node: mysql-1
            run: [awk, '{ every = $1 / $3; if (every < 0.5) every = 0.5; printf "%.1f", ($3 - 1) * every + 0.5 }', /tmp/failover]
            number: {min: 6}
    hints:
      - text: "`--fall` is the number of failed checks in a row after which a server counts as dead. `--check-every` is the time between two checks."
      - text: '`--fall, "11"` makes the broker wait ten to eleven seconds.'
        cost: 1

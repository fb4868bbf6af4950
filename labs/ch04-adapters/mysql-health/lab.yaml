version: 1
title: Deep health checks for MySQL
chapter: 4
pattern: adapter
section: "Hands On: Adding Rich Health Monitoring for MySQL"
terms: [adapter, health check, deep health check, failure detection, liveness, readiness, connection pool, MariaDB]
summary: An adapter gives MariaDB a health check that runs a real query. Lock tables, fill the disk and freeze the process, and see which checks notice.

services:
  mysql:
    kind: mysql
    role: application
    stats: {user: app, password: lab}
  health:
    kind: mysql-health
    role: adapter
    # The adapter is ready as soon as it runs, also while it reports that the database is not.
    ready:
      - http: {port: 8080, path: /livez}
        within: 30s

links:
  - {from: host, to: mysql, port: 8080, label: your curl}
  - {from: client, to: mysql, port: 3306, label: "orders, and a probe of the port"}
  - {from: client, to: mysql, port: 8080, label: a probe of the adapter}

workloads:
  # The shop: three of four requests read an order, one places an order.
  - name: shop
    target: mysql://app:lab@mysql/shop
    arrival: {process: poisson, rate: 40}
    connections: 32
    max_connections: 32 # the shop's connection pool, which the lesson is about
    timeout: 1s
    keys: {distribution: uniform, count: 1000, prefix: "customer-"}
    values: {size: 7000}
    mix:
      - {operation: statement, weight: 3, statement: "SELECT customer FROM orders WHERE id = {number}"}
      - {operation: statement, weight: 1, statement: "INSERT INTO orders (customer, receipt) VALUES ({key}, {value})"}
  # Two ways to check whether the database is healthy.
  - name: port
    target: tcp://mysql:3306
    arrival: {process: constant, rate: 5}
    connections: 8
    timeout: 1s
  - name: adapter
    target: http://mysql:8080/healthz
    arrival: {process: constant, rate: 5}
    connections: 8
    timeout: 2s

urls:
  - {service: mysql, port: 8080, scheme: http, path: /healthz, label: the database's health}

experiments:
  - name: locked-table
    label: lock a table
    about: no request of the shop succeeds; which health checks notice?
    condition: The server responds, but its orders are locked. A backup blocks only writes.
    view: checks
    needs:
      - run: {node: mysql, run: [sh, /etc/lab/lock.sh, orders, end]}
      - until: errors{workload=shop} < 2%
    steps:
      - run: {node: mysql, run: [sh, /etc/lab/lock.sh, orders, WRITE, "900"]}
    lasts: true
    settle: 1s
    window: 5s
    figure: health checks that wrongly pass
    value: status{workload=adapter,code=2xx}
    price:
      figure: alarms during a backup
      command: # a backup blocks only the writes, so three in four requests of the shop still work
        node: mysql
        run:
          - bash
          - -c
          - |
            probe() { printf 'GET /healthz HTTP/1.0\r\n\r\n' >&0; head -n 1; } <>/dev/tcp/127.0.0.1/8080
            sh /etc/lab/lock.sh orders READ 900 || exit
            for _ in {1..5}; do probe; done | awk '$2 != 200 { failed++ } END { print failed / NR }'
            sh /etc/lab/lock.sh orders WRITE 900
        timeout: 30s
      unit: "%"
      worth: A deep check also fails while most requests still work. Let it alert someone, but never restart the database.
    may:
      fail: [adapter] # a health check should fail while the shop does
    designs:
      - {label: a shallow check, variant: shallow}
      - label: use a deep check
        should: help
        costs: more
        why: The check places an order, so it fails when the shop does, as it should.

try:
  - label: ask the adapter
    run: curl -sS http://127.0.0.1:20421/healthz
    about: the health endpoint that MariaDB lacks
  - label: ping the database
    run: ddsctl lab exec mysql mariadb-admin --user=root ping
    about: a common health check
  - label: fill the disk
    run: ddsctl fault inject disk mysql --path /var/lib/mysql
    about: which statements still work?

variants:
  shallow:
    about: the check runs SELECT 1 and does not use any table
    files: {health.sql: health-shallow.sql}

outcome:
  # These two are health checks.
  ignore: [adapter, port]

views:
  - name: checks
    title: shop requests and health check results
    widget: lanes
    window: 30s
    series:
      - {value: "succeeded{workload=shop} == 0", row: shop, part: all fail}
      - {value: "failures{workload=shop} > 0", row: shop, part: some fail}
      - {value: "succeeded{workload=shop} > 0", row: shop, part: works}
      - {value: "failures{workload=port} > 0", row: port check, part: unhealthy}
      - {value: "succeeded{workload=port} > 0", row: port check, part: healthy}
      - {value: "state{node=mysql, state=ready}", row: ping check, part: healthy}
      - {value: "state{node=mysql, state!=ready}", row: ping check, part: "{state}"}
      - {value: "failures{workload=adapter} > 0", row: adapter, part: unhealthy}
      - {value: "succeeded{workload=adapter} == 0", row: adapter, part: unhealthy}
      - {value: "succeeded{workload=adapter} > 0", row: adapter, part: healthy}
    tones: {works: good, healthy: good, some fail: warn, "*": bad}
    note: "unhealthy: an error, or no response"

tools:
  mariadb: {node: mysql}
  mariadb-admin: {node: mysql}

lesson:
  - show: A healthy database
    needs:
      - &unlock {run: {node: mysql, run: [sh, /etc/lab/lock.sh, orders, end]}}
      - &working {until: "errors{workload=shop} < 2%", figure: failed requests}
    window: 2s
    claims:
      - {text: the adapter reports a healthy database, prints: '"result":"ok"'}
      - {text: shop requests that fail, expect: "errors{workload=shop} < 2%"}
  - exercise: who-notices
    question: A table is locked, and the shop is down. Which health checks notice?
    answered_by: Lock the table
  - show: Lock the table
    event: A session has locked the table of orders.
    code: A deep health check
    view: checks
    claims:
      - {text: the ping reports no problem, prints: is alive}
      - {text: the adapter's check times out, prints: '"result":"deadline"'}
      - {text: shop requests that fail, expect: "errors{workload=shop} > 90%"}
      - {text: adapter probes that fail, expect: "errors{workload=adapter} > 90%"}
      - {text: port probes that fail, expect: "errors{workload=port} < 5%"}
    moment:
      when:
        - "succeeded{workload=shop} == 0"
        - "succeeded{workload=adapter} == 0"
        - "succeeded{workload=port} > 0"
        - "state{node=mysql, state=ready} == 1"
      window: 5s
      mark: adapter
      main: true
      text: The shop is down. The port check and the ping still pass, and only the adapter agrees with the shop.
  - exercise: backup
    event: The backup has locked the table.
    question: A backup blocks writes, which are one request in four. How many fail?
    quantity: shop requests that fail
    conclusion: Writes wait for the lock and time out, while reads still succeed.
    view: checks
    moment:
      when: ["succeeded{workload=shop} > 0", "failures{workload=shop} > 0", "succeeded{workload=adapter} == 0"]
      window: 10s
      mark: adapter
      text: The adapter reports a problem, although some shop requests still succeed.
  - exercise: end-it
    view: checks
    moment:
      when: ["failures{workload=shop} == 0", "succeeded{workload=shop} > 0", "succeeded{workload=adapter} > 0"]
      mark: adapter
      text: The shop works again, and the adapter reports that.
  - exercise: full-disk
    question: The database's disk is full. Which statements fail?
    answered_by: Fill the disk
  - show: Fill the disk
    quantity: statements on the full disk
    readings:
      - {label: SELECT succeeds, match: 'orders: \d+'}
      - {label: UPDATE succeeds, match: 'rows changed: 1'}
      - {label: INSERT fails, match: '"result":"refused".*?(Error \d+[^"]*)'}
    conclusion: Only INSERT fails, because only a new row needs more space. UPDATE changes a row in place.
    view: checks
    needs: [*unlock, *working]
    window: 2s
    claims:
      - {text: a row can still be changed, prints: 'rows changed: 1'}
      - {text: "in the end, the adapter cannot add one", prints: '"result":"refused"'}
      - {text: port probes that fail, expect: "errors{workload=port} < 5%"}
    moment:
      when: ["failures{workload=shop} > 0", "succeeded{workload=shop} > 0", "succeeded{workload=adapter} == 0"]
      window: 2s
      mark: adapter
      text: "The disk is full: some shop requests fail, and so does the adapter's check."
  - exercise: second-table
  - show: A shallow check
    event: A session has locked the table of orders.
    experiment: locked-table
    conclusion: Only a check that does the shop's work notices that the shop is down.
    view: checks
    variant: shallow
    needs: [*unlock, *working]
    claims:
      - {text: the adapter reports a healthy database, prints: '"result":"ok"'}
      - {text: shop requests that fail, expect: "errors{workload=shop} > 90%"}
      - {text: adapter probes that fail, expect: "errors{workload=adapter} < 5%"}
    moment:
      when:
        - "succeeded{workload=shop} == 0"
        - "failures{workload=shop} > 0"
        - "succeeded{workload=adapter} > 0"
        - "failures{workload=adapter} == 0"
      window: 4s
      mark: adapter
      text: The shop is down, but the adapter now only runs SELECT 1, so this shallow check passes too.

answers: answers.yaml
exercises:
  - id: who-notices
    title: Who notices a locked table?
    text: |
      A maintenance job changes a table and locks `orders`, so nobody else can read or write it. No request from the shop succeeds. Three checks watch the
      database: one opens the port, one runs `mariadb-admin ping`, and the adapter places a test order, with a timeout: a *deep health check*.
      Which of them report a problem?
    predict:
      choices:
        - {key: a, text: "all three"}
        - {key: b, text: "the ping and the adapter"}
        - {key: c, text: only the adapter}
        - {key: d, text: "none of them, because a lock is not an error and everything just waits"}
    hints:
      - text: What does each of the three checks need from the table?
      - text: "Try it: `ddsctl lab exec mysql sh /etc/lab/lock.sh orders WRITE 10`, then look at `ddsctl traffic show` and at `ddsctl lab exec mysql mariadb-admin --user=root ping`."
        cost: 1

  - id: backup
    title: The cost of a backup
    points: 3
    text: |
      A backup locks `orders` with `READ`, so everyone can read the table but nobody can write to it. Three in four of the shop's 40 requests per
      second are reads, and the rest are writes. They share a *connection pool* of 32 connections, and a request times out after a second. What
      percentage of requests fail?

      The check leaves the lock in place for you to release.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: mysql, run: [sh, /etc/lab/lock.sh, orders, READ, "900"]}
          settle: 3s
          window: 8s
          value: errors{workload=shop}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: Which requests have to wait for the lock, and for how long?
      - text: Reads go on as before. Every write waits until its timeout.
        cost: 1

  - id: end-it
    title: End the backup
    points: 2
    needs: [backup]
    text: |
      The backup holds its lock for a quarter of an hour. Find its session, and end it with a single SQL statement that leaves the shop's sessions alone.
      Do not restart the database: its orders are in memory.
      This command counts the sessions by their state. You can run any other SQL statement in the same way:

          ddsctl lab exec mysql mariadb --user=root --execute 'SELECT state, COUNT(*), MIN(id) FROM information_schema.processlist GROUP BY state'

      If no session holds a lock, or if you chose a wrong one, start the backup again: `ddsctl lab exec mysql sh /etc/lab/lock.sh orders READ 900`.
    do:
      all: true
      checks:
        - text: the adapter reports that the database is healthy
          command:
            node: health
            run: [/ddsctl, node, fetch, --any-status, --print, status, "http://127.0.0.1:8080/healthz"]
            match: "^200"
          within: 2s
        - text: the shop's requests succeed again
          expect: errors{workload=shop} < 5%
          window: 3s
          within: 4s
          weight: 2
        - text: you have ended exactly one session with SQL, that of the backup, without lock.sh or a restart
          figure: ended sessions
          command:
            node: mysql
            run:
              - sh
              - -c
              - |
                now=$(mariadb --user=root --skip-column-names --execute "SHOW GLOBAL STATUS LIKE 'Com_kill'" | cut -f 2)
                before=$(cat /tmp/kills-before-orders 2>/dev/null) || before=$now
                echo $((now - before))
            number: {min: 1, max: 1}
    hints:
      - text: Which session in the list is sleeping, and which ones are waiting for a lock? The statement `KILL` ends a session.
      - text: Run `KILL ID` for the session in the state `User sleep`, for example `ddsctl lab exec mysql mariadb --user=root --execute 'KILL 42'`.
        cost: 1

  - id: full-disk
    title: What still works when the disk is full?
    text: |
      The database's disk has been full for a few seconds. It uses InnoDB, which preallocates its redo log and updates rows in place. There is no
      binary log. The shop reads orders (`SELECT`), changes the stock (`UPDATE`) and adds orders (`INSERT`). What fails?
    predict:
      choices:
        - {key: a, text: "all three, because the database stops"}
        - {key: b, text: "nothing, because the database keeps new rows in memory"}
        - {key: c, text: "`UPDATE` and `INSERT`, because both write"}
        - {key: d, text: "only `INSERT`"}
    hints:
      - text: Which of them needs space that the table's file does not have yet?
      - text: "Try it: run `ddsctl fault inject disk mysql --path /var/lib/mysql --for 60s`, and then each statement with `ddsctl lab exec mysql mariadb --user=root shop --execute '...'`."
        cost: 1

  - id: second-table
    title: Check the second table
    points: 3
    needs: [who-notices]
    text: |
      The shop also needs the table `stock`, but the health check does not use it. Make a copy of the lab
      (`ddsctl lab init mysql-health ./my-mysql-health`). Change `health.sql` so that the adapter also reports "unhealthy" if `stock` is locked with
      `WRITE`, and apply the change (`ddsctl lab apply ./my-mysql-health`). It must still place an order, notice a lock that keeps the shop from
      writing to `orders`, and report "healthy" if nothing is locked.
    edit:
      files: [health.sql]
      all: true
      checks:
        - text: if nothing is locked, the page reports healthy
          steps:
            - *unlock
            - run: {node: mysql, run: [sh, /etc/lab/lock.sh, stock, end]}
          command:
            node: health
            run: [/ddsctl, node, fetch, --any-status, --print, status, "http://127.0.0.1:8080/healthz"]
            match: "^200"
          within: 6s
        - text: if the shop cannot write to orders, the page still reports unhealthy
          steps:
            - run: {node: mysql, run: [sh, /etc/lab/lock.sh, orders, READ, "10"]}
          command: &unhealthy
            node: health
            run: [/ddsctl, node, fetch, --any-status, --print, status, "http://127.0.0.1:8080/healthz"]
            match: "^503"
        - text: if stock is locked, the page reports unhealthy
          steps:
            - *unlock
            - *working
            - run: {node: mysql, run: [sh, /etc/lab/lock.sh, stock, WRITE, "6"]}
          command: *unhealthy
          weight: 2
        - text: every health check still places an order, or it would not notice a full disk
          steps:
            - run: {node: mysql, run: [sh, /etc/lab/lock.sh, stock, end]}
            - traffic: {workload: shop, rate: 0}
          command:
            node: mysql
            run:
              - bash
              - -c
              # An order uses up an ID, even if it is rolled back.
              - |
                next() { mariadb --user=root -N --execute "SELECT auto_increment FROM information_schema.tables WHERE table_name = 'orders'"; }
                before=$(next)
                for _ in {1..20}; do
                  { printf 'GET /healthz HTTP/1.0\r\n\r\n' >&0; read -r _ status _; } <>/dev/tcp/127.0.0.1/8080
                  [[ $status == 200 ]] || { echo "nothing is locked, but the page has the status $status"; exit 1; }
                done
                orders=$(($(next) - before))
                echo "20 health checks have placed $orders orders"
                ((orders >= 19))
          within: 3s
    hints:
      - text: Any statement that uses the table has to wait for its lock.
      - text: "Add a second line: `SELECT COUNT(*) FROM stock;`"
        cost: 1

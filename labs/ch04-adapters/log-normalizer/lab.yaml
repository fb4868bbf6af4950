version: 1
title: Log normalization with an adapter
chapter: 4
pattern: adapter
section: "Hands On: Normalizing Different Logging Formats with Fluentd"
terms: [adapter, log, log normalization, structured log, schema, offset, syslog-ng, Fluentd]
summary: An adapter converts two log formats into one schema. Find out what happens to malformed lines, and to the logs while the adapter is down.

services:
  redis: {kind: redis, role: application, machine: app}
  app:
    kind: odd-log
    role: application
    machine: app
    ready:
      - http: {port: 8080, path: /healthz}
  normalizer: {kind: syslog-ng, role: adapter, machine: app}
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

experiments:
  - name: search
    label: search for warnings
    about: each service logs 20 warnings, and you search all records for the word "warn"
    condition: There are 40 warnings. The 20 from Redis do not contain the word "warn".
    view: records
    steps:
      - run:
          node: redis
          run:
            - bash
            - -c
            - |
              text=disk-$SRANDOM
              for _ in {1..20}; do
                redis-cli debug log $text || exit
                { printf 'POST /log?level=WARN&text=%s HTTP/1.0\r\n\r\n' $text >&0; read -r _; } <>/dev/tcp/app/8080 || exit
              done
    window: 5s
    figure: warnings found by a search, of 40
    command:
      node: normalizer
      run: [bash, -c, 'grep "$(grep -oE "disk-[0-9]+" /logs/app.log | tail -n 1)" /out/all.json | grep -i warn | wc -l']
    better: higher
    noise: 0.5
    price_in_words: Someone has to maintain a parser for each format, and follow every change of that format.
    designs:
      - {label: collect raw lines, variant: raw}
      - label: normalize the lines
        should: help
        why: Redis marks a warning with "#". Only the adapter turns that into the word that you search for.
  - name: new-level
    label: log an unknown level
    about: app logs 200 errors with the new level OOPS
    condition: All 200 new errors have the level OOPS.
    view: records
    steps:
      - run:
          node: redis
          run:
            - bash
            - -c
            - |
              text=stock-$SRANDOM
              for _ in {1..200}; do
                { printf 'POST /log?level=OOPS&text=%s HTTP/1.0\r\n\r\n' $text >&0; read -r _; } <>/dev/tcp/app/8080 || exit
              done
    window: 5s
    figure: new errors found, of 200
    command:
      node: normalizer
      run: [bash, -c, 'grep "$(grep -oE "stock-[0-9]+" /logs/app.log | tail -n 1)" /out/all.json | grep ''"level":"error"'' | wc -l']
    better: higher
    noise: 0.5
    price_in_words: Each new level stays hidden until someone adds a rule for it.
    designs:
      - label: four known levels
      - label: map OOPS to error
        variant: oops
        should: help
        why: Only the adapter has changed, and a search for the level error finds these lines.

try:
  - label: kill the normalizer
    run: ddsctl fault inject kill normalizer
    about: the services keep writing their logs
  - run: curl -sS http://127.0.0.1:20441/counts.txt | tail -n 3
    about: the lines written, and the records made from them
  - label: read the raw log
    run: ddsctl lab exec redis tail -n 4 /logs/app.log
    about: the application's own format
  - label: read the records
    run: curl -sS 'http://127.0.0.1:20441/records.txt?limit=3'
    about: the latest records, in the common schema

variants:
  raw:
    about: the lines of both logs are collected as they are, without parsing
    files: {syslog-ng.conf: syslog-ng-raw.conf}
    services:
      store:
        kind: log-store
        role: store
        ready:
          - http: {port: 8080, path: "/records?source=redis&limit=1", body: redis}
        stats: {reader: prometheus, port: 8080}
  fluentd:
    about: Fluentd does the same job; you need access to its official image
    compose: compose.fluentd.yaml
  oops:
    about: the normalizer knows the level OOPS, and treats it as an error
    files: {syslog-ng.conf: syslog-ng-oops.conf}

outcome:
  figures:
    - name: unread lines
      value: stat:log_waiting
      unit: lines
      bad_if: "> 25"
      bad: "{value} log lines wait unread"
    - name: malformed
      value: increase(stat:log_malformed)
      total: increase(stat:log_records)
      window: 10s
      bad_if: "> 20%"
      bad: "{value} of records are malformed"
      good: "{value} of records are malformed"

views:
  - name: backlog
    title: backlog of unread log lines
    widget: levels
    draw: history
    window: 30s
    unit: lines
    series:
      - {value: "stat:log_waiting", row: "{source}.log", part: waiting}
    tones: {waiting: cyan}
  - name: records
    title: well-formed and malformed records by service
    widget: shares
    series:
      - {value: "stat:log_parsed", row: "{source} records", part: well-formed}
      - {value: "stat:log_malformed", row: "{source} records", part: malformed}
    tones: {well-formed: good, malformed: bad}
    note: since the lab started

tools:
  redis-cli: {node: redis}

lesson:
  - show: Two formats
    needs: &crashed
      - until: stat:log_malformed{node=store} > 0
    claims:
      - {text: "Redis writes a date, and then its level", prints: '(?m)^\d+:M \d\d \w{3} \d{4} [\d:.]+ [-.*#] '}
      - {text: "app writes its level, and then seconds since 1970", prints: '(?m)^[A-Z]+@\d+\.\d+ '}
  - show: One schema
    experiment: search
    conclusion: In the raw lines, a search for warnings misses those of Redis. With one schema, it finds all 40.
    needs: *crashed
    claims:
      - {text: the records of both services have the same columns, prints: '(?s) redis +(debug|info|notice|warning) .* app +(debug|info|warning|error) '}
      - {text: "lines that match no pattern are kept, and marked", prints: ' unknown .* true'}
  - exercise: lost-and-found
  - exercise: malformed-share
    question: A crash logs a stack trace of four lines. How many records are malformed?
    quantity: malformed log records
    baseline: requests that crash
    given: 5
    code: A parsing pipeline in syslog-ng
    view: records
    moment:
      when: ["stat:log_malformed{source=app} > 100", "stat:log_malformed{source=redis} < 20"]
      mark: app
      main: true
      text: Each line of a crash becomes a malformed record, so a few crashes make up a large share of the application's log.
  - exercise: normalizer-dies
    question: The normalizer dies and comes back. What happens to the lines that were logged in the meantime?
    answered_by: Count the lines
  - show: Count the lines
    quantity: lines of app.log, and their records
    readings:
      - {label: written, match: '(?m)^app +(\d+)', unit: lines}
      - {label: "with a record, normalizer dead", match: '(?m)^app +\d+ +(\d+)', unit: lines}
      - {label: "with a record, normalizer back", match: '(?ms)settled +true.*^app +\d+ +(\d+)', unit: lines}
    conclusion: The lines wait in the log. The normalizer continues from its offset, so each becomes a record later, with its own timestamp.
    conclusion_if: ["with a record, normalizer dead < written", "with a record, normalizer back >= written"]
    view: backlog
    nodes: [normalizer]
    claims:
      - {text: "without the normalizer, records are missing", prints: 'settled +false'}
      - {text: "with the normalizer, each line has exactly one record", prints: '(?s)settled +false.*settled +true'}
    moment:
      when: ["stat:log_waiting > 80", "faults > 0"]
      window: 1s
      text: The normalizer is dead, so new lines wait in the logs.
  - exercise: oops
    experiment: new-level
    conclusion: Lines with the level OOPS now become well-formed records, so a search for errors finds them.

answers: answers.yaml
exercises:
  - id: normalizer-dies
    title: The normalizer dies
    text: |
      Two services write log files, and a normalizer turns each line into a record. It parses the line's timestamp and saves its *offset*, how far it
      has read, on a volume. It dies and comes back ten seconds later. What happens to the well-formed lines that were written in the meantime?
    predict:
      choices:
        - {key: a, text: "they are lost, because nothing was reading them"}
        - {key: b, text: the services and their requests wait until something reads the lines}
        - {key: c, text: "all of them become records later, with the time at which they were written"}
        - {key: d, text: "all of them become records later, with the time at which they were read"}
    hints:
      - text: The services and the normalizer are connected by a volume, not by a network connection. And each well-formed line contains the time at which it was written.
      - text: "Try it: `ddsctl fault inject kill normalizer --for 10s`, then `curl --silent 'http://127.0.0.1:20441/counts.txt?settled=20s'`"
        cost: 1

  - id: malformed-share
    title: The percentage of malformed records
    points: 2
    text: |
      Each request to `app` writes a line to the log. One request in twenty (5%) crashes and also writes a four-line stack trace, which the normalizer
      cannot parse. Each line becomes one record. What percentage of the records from `app` are marked as malformed?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          # Enough requests that the time since the last crash does not matter.
          steps:
            - traffic: {workload: carts, rate: 200}
          settle: 3s
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"]
            match: '"source":"app".*?"malformed_percent":([0-9.]+)'
            number: {min: 0}
        tolerance: {absolute: 1.5}
    hints:
      - text: A stack trace has four lines here. How many lines do twenty requests write in total?
      - text: Twenty-four, and four of them are malformed.
        cost: 1

  - id: lost-and-found
    title: An unexpected line
    points: 2
    text: |
      When Redis reports a crash, it writes one event as several lines. Reproduce that: make Redis write a line that contains only the words
      `lost and found`, without a timestamp in front of them. This command makes it log any text:

          ddsctl lab exec redis redis-cli debug log $'some text'

      Between `$'` and `'`, the shell turns `\n` into a line break.
    do:
      all: true
      checks:
        - text: the line has become a record that is marked as malformed
          command:
            node: store
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/records?source=redis&malformed=true&text=lost+and+found"]
            match: '"message":"lost and found"'
          within: 3s
        # Redis marks its routine lines about connections with "-".
        - text: Redis itself wrote the line, as a part of a longer message
          figure: such lines in the log of Redis
          command:
            node: redis
            run: [awk, '/^[0-9]+:[A-Z] / { asked = $6 != "-" } asked && /^lost and found/ { n++ } END { print n + 0 }', /logs/redis.log]
            number: {min: 1}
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
      - text: Redis puts one timestamp in front of the whole text. What happens if the text contains a line break?
      - text: "`ddsctl lab exec redis redis-cli debug log $'first\\nlost and found'`"
        cost: 1

  - id: oops
    title: Teach it a new log level
    points: 3
    needs: [malformed-share]
    text: |
      A new version of the service uses the log level `OOPS` for errors. The normalizer does not know this level and marks such lines as malformed.
      Make them well-formed records with the level `error`, and with the time and the message of their line. The service's known levels must keep their
      meaning, and other unknown levels must stay malformed.

      1. Make a copy of the lab: `ddsctl lab init log-normalizer ./my-log-normalizer`
      2. Change `my-log-normalizer/syslog-ng.conf`.
      3. Apply the change: `ddsctl lab apply ./my-log-normalizer`
    edit:
      files: [syslog-ng.conf]
      all: true
      checks:
        - text: a line with OOPS becomes a well-formed record with the level error
          command:
            node: normalizer
            run:
              - bash
              - -c
              # Lets app log a line with each given level, and prints what became of it. The text is new each time, because
              # the records of earlier attempts are still there. It contains OOPS, which means nothing in a message.
              - &levels |
                for level; do
                  [[ $level == '?' ]] && level=$(tr -dc A-Z </dev/urandom | head -c 6)
                  text=$SRANDOM-OOPS@$SRANDOM
                  { printf 'POST /log?level=%s&text=%s HTTP/1.0\r\n\r\n' $level $text >&0; cat >/dev/null; } <>/dev/tcp/app/8080
                  for _ in {1..25}; do sleep 0.2; record=$(grep -m 1 $text /out/all.json) && break; done
                  time=$(date -u +%FT%T.%3N -d "$(grep -m 1 $text /logs/app.log | grep -oP '^\w+\K@\S+')")
                  if [[ -z $record ]]; then result="lost or changed"
                  elif [[ $record == *'"malformed":true'* ]]; then result=malformed
                  elif [[ $record != *"\"message\":\"$text\""* ]]; then result="not parsed"
                  elif [[ $record != *$time* ]]; then result="not the time of the line"
                  elif [[ $record =~ \"level\":\"([^\"]+) ]]; then result=${BASH_REMATCH[1]}
                  else result="no level"
                  fi
                  printf '%s: %s; ' $level "$result"
                done
              - levels
              - OOPS
            timeout: 30s
            match: "OOPS: error;"
          weight: 2
        - text: a line with an unknown level is still malformed
          command:
            node: normalizer
            run: [bash, -c, *levels, levels, OUCH, FATAL, OOP, OOPSY, WHOOPS, "?"] # the last one is a random word
            timeout: 45s
            match: '^(\w+: malformed; ?){6}$'
        - text: the known levels keep their meaning
          command:
            node: normalizer
            run: [bash, -c, *levels, levels, DEBUG, INFO, WARN, ERROR]
            timeout: 30s
            match: "DEBUG: debug; INFO: info; WARN: warning; ERROR: error;"
    hints:
      - text: "You need to change two places: the pattern that describes a line, and the mapping of log levels."
      - text: Use `(?<mark>DEBUG|INFO|WARN|ERROR|OOPS)`, and add one more line `set("error" ...)` in `r_app_level`.
        cost: 1

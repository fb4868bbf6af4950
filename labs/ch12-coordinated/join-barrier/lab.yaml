version: 1
title: Barriers and stragglers
chapter: 12
pattern: join
section: Join (or Barrier Synchronization)
terms: [barrier, join, straggler, timeout, partial result, backup task, idempotency key]
summary: A barrier joins the results of four producers into one report. One producer freezes, and you measure what it costs to wait, to release a partial result, and to give up.

services:
  program: {kind: install, role: init}
  corpus: {kind: corpus, role: init}
  join: &service
    kind: join
    role: barrier
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  quarter-1: &quarter {<<: *service, kind: worker, role: producer}
  quarter-2: *quarter
  quarter-3: *quarter
  quarter-4: *quarter
  reports: {<<: *service, kind: ledger, role: next stage}

links:
  - {from: host, to: join, port: 8080, label: you}
  - {from: host, to: reports, port: 8080, label: reports}
  - {from: client, to: join, port: 8080, label: orders}
  - {from: quarter-1, to: join, port: 8080, label: parts}
  - {from: quarter-2, to: join, port: 8080, label: parts}
  - {from: quarter-3, to: join, port: 8080, label: parts}
  - {from: quarter-4, to: join, port: 8080, label: parts}
  - {from: join, to: reports, port: 8080, label: complete reports}

workloads:
  # An order is a word.
  - name: orders
    target: http://join:8080/joins
    arrival: {process: constant, rate: 2}
    connections: 4
    timeout: 5s
    mix:
      - {operation: request, method: POST, body: bread}
      - {operation: request, method: POST, body: water}
      - {operation: request, method: POST, body: light}
      - {operation: request, method: POST, body: sword}

urls:
  - {service: join, port: 8080, scheme: http, path: /stats.txt, label: its statistics}
  - {service: reports, port: 8080, scheme: http, path: /reports, label: the latest reports}

experiments:
  - name: late-part
    label: make one part late
    about: the producer of the third part is frozen for six seconds
    condition: One of four parts is up to 6 s late. The timeout is 2 s.
    view: parts
    needs:
      - &calm {until: "max(stat:join_waiting{node=join}) <= 2"}
    steps:
      - inject: [pause, quarter-3]
      - wait: 6s
      - heal: all
    window: 9s
    figure: reports with a wrong total
    value: increase(stat:join_partial{node=join})
    total: increase(stat:join_joins{node=join})
    noise: 3 # orders arrive at a constant rate
    price:
      figure: longest wait for a report
      value: max(stat:join_oldest_seconds{node=join})
      unit: s
      noise: 1.5 # the age is read once per second
      worth: Worth it if a wrong report is worse than a late one. Every report then waits for the slowest producer.
    designs:
      - {label: go on after a timeout, variant: partial}
      - label: wait for all parts
        should: help
        costs: more
        why: The barrier releases a report only when its last part has arrived.
  - name: straggler
    label: freeze a producer
    about: one producer of the third part becomes a straggler
    condition: One producer stays frozen, and a complete report needs its part.
    view: parts
    needs: [*calm]
    steps:
      - inject: [pause, quarter-3, --random]
    lasts: true
    settle: 1s
    window: 6s
    figure: complete reports
    value: increase(stat:join_whole{node=join})
    total: increase(stat:join_joins{node=join})
    better: higher
    noise: 3 # orders arrive at a constant rate
    price_in_words: A backup task needs a second machine, whose work is wasted on a good day.
    designs:
      - label: one producer per part
      - label: run a backup task
        variant: backup
        should: help
        why: A second producer works on the same part, and the first result counts.
      - label: allow partial results
        variant: partial
        should: not-help
        why: Reports no longer pile up, but each of them lacks a quarter of the text.

try:
  - label: order a report
    run: ddsctl lab exec quarter-1 sh /etc/lab/order.sh txt | grep -E '^(state|parts|missing|seconds) '
    about: count the verses with the word bread; waits up to eight seconds
  - label: make one part fail
    run: ddsctl fault inject disk quarter-2 --path /tmp
    about: the disk of quarter-2 is full, so it reports a failure for each order

items:
  title: reports
  from: [join]
  send:
    - {label: an order, node: join, run: [/ddsctl, node, fetch, --method, POST, --body, bread, "http://127.0.0.1:8080/joins?name={name}"]}
    - {label: one part fails twice, node: join, run: [/ddsctl, node, fetch, --method, POST, --body, flaky, "http://127.0.0.1:8080/joins?name={name}"]}
    - {label: one part fails permanently, node: join, run: [/ddsctl, node, fetch, --method, POST, --body, garbled, "http://127.0.0.1:8080/joins?name={name}"]}

variants:
  backup:
    about: a backup task also produces the third part; the first result wins
    compose: compose.backup.yaml
  partial:
    about: the barrier releases each report after two seconds, even if a part is missing
    compose: compose.partial.yaml

outcome:
  figures:
    - name: waiting reports
      value: "stat:join_waiting{node=join}"
      unit: reports
      bad_if: "> 5"
      bad: "{value} reports wait at the barrier"
    - name: partial reports
      value: "increase(stat:join_partial{node=join})"
      unit: reports
      bad_if: "> 0"
      bad: "{value} {report lacks|reports lack} a part"
      good: no report lacks a part
    - name: abandoned in 10 s
      value: &abandoned "stat:join_recently_failed{node=join}"
      unit: reports
      bad_if: "> 0"
      bad: "{value} {report was|reports were} abandoned"

views:
  - name: parts
    title: parts by report
    widget: levels
    draw: cells
    series:
      - {value: "stat:join_part{state=arrived} > 0", row: "{join}", key: "{part}", part: arrived}
      - {value: "stat:join_part{state=wasted} > 0", row: "{join}", key: "{part}", part: discarded}
      - {value: "stat:join_part{state=awaited} > 0", row: "{join}", key: "{part}", part: "no {part}"}
      - {value: "stat:join_part{state=missing} > 0", row: "{join}", key: "{part}", part: left out}
      - {value: "stat:join_part{state=late} > 0", row: "{join}", key: "{part}", part: too late}
      - {value: "stat:join_part{state=failed} > 0", row: "{join}", key: "{part}", part: "{part} failed"}
    tones: {arrived: good, "no *": warn, left out: bad, too late: warn, "* failed": bad, discarded: idle}
    note: oldest waiting, last failed and newest reports
  - name: waste
    title: abandoned reports and wasted work
    widget: levels
    draw: history
    window: 30s
    unit: reports
    series:
      - {value: "stat:join_waiting", row: waiting reports, part: waiting}
      - {value: *abandoned, row: abandoned in 10 s, part: lost}
      - {value: "stat:join_failed_attempts", row: failed attempts, part: lost, unit: attempts}
      - {value: "stat:join_late_parts", row: late parts, part: lost, unit: parts}
      - {value: "stat:join_discarded_parts", row: discarded parts, part: lost, unit: parts}
    tones: {waiting: warn, lost: bad}
    note: the last three are totals; discarded parts include the late ones
  - name: pile
    title: waiting reports by missing part
    widget: levels
    draw: history
    window: 30s
    unit: reports
    series:
      - {value: "stat:join_waiting_for", row: "wait for {part}", part: waiting}
    tones: {waiting: warn}

lesson:
  - show: A complete report
    needs:
      # The policy is kept in the barrier, and may have been changed.
      - &patient
        run: {node: join, run: [/ddsctl, node, fetch, --method, PUT, "http://127.0.0.1:8080/policy?late=wait"]}
    claims:
      - {text: the report is whole, prints: '(?m)^state +whole$'}
      - {text: no part is missing, prints: '(?m)^missing +none$'}
      - {text: 87 + 67 + 92 + 84 are the 330 verses of the whole text, prints: '(?s)quarter-1 87, quarter-2 67, quarter-3 92, quarter-4 84.*\n330\b'}
  - exercise: straggler
  - exercise: pile-up
    question: Two joins begin per second, and a producer freezes for 10 s. How many wait?
    quantity: joins waiting at the barrier
    baseline: before the freeze
    view: pile
    moment:
      when: ["stat:join_waiting_for{part=quarter-3} > 10", "stat:join_waiting_for{part!=quarter-3} < 2"]
      window: 2s
      mark: wait for quarter-3
      main: true
      text: One producer is frozen, and the joins pile up at the barrier, each waiting for only that part.
  - exercise: catch-up
    answered_by: none
  - show: Wait
    experiment: late-part
    conclusion: The barrier makes every report complete.
    code: The barrier
    view: parts
    needs: [*patient]
    claims:
      - {text: the barrier held a report that lacked only the part of quarter-3, prints: 'waiting .*quarter-4 \d+ +quarter-3 '}
      - {text: then it released every report, prints: '(?m)^settled +true$'}
    moment:
      when: ["stat:join_part{part=quarter-3, state=awaited} >= 4", "stat:join_part{part!=quarter-3, state=arrived} >= 12", "faults > 0"]
      window: 1s
      text: The barrier has the other parts of each report, and is waiting for quarter-3.
  - exercise: go-on
    code: The timeout policy
    view: parts
  - show: Give up
    quantity: abandoned reports and wasted work
    conclusion_if: [abandoned reports > 0, "thrown away, including late parts > 0"]
    readings:
      - {label: abandoned reports, value: "stat:join_recently_failed", unit: reports}
      - {label: "thrown away, including late parts", value: "stat:join_discarded_parts", unit: parts}
    view: waste
    claims:
      - {text: the report has failed, prints: '(?m)^state +failed$'}
      - {text: only the part of quarter-3 was missing, prints: '(?m)^missing +quarter-3$'}
    moment:
      when: ["stat:join_discarded_parts > 5", "stat:join_recently_failed > 1"]
      window: 1s
      mark: discarded parts
      text: The barrier has given up on the late reports, and thrown away the parts that had arrived.
  - exercise: killed-barrier
    answered_by: none
  - show: Kill the barrier
    view: pile
    needs: [*patient]
    claims:
      - {text: joins were waiting when the barrier died, prints: '(?m)^waiting +[1-9]'}
      - {text: none is waiting now, prints: '(?m)^settled +true$'}
      - {text: no report is lost, prints: '(?m)^lost +0$'}
      - {text: none is stored twice, prints: '(?m)^twice +0$'}
      - {text: none was released too early, prints: '(?m)^early +0$'}
      - {text: each complete report has the same sum as on a single machine, prints: '(?m)^[1-9]\d* right, 0 wrong$'}
  - exercise: backup
    experiment: straggler
    conclusion: "A backup task delivers the part of the frozen producer. Partial results only end the waiting: no report is complete."
  - show: A part fails
    code: A failed part
    view: parts
    needs: [*patient]
    quantity: a bad order, and the next one
    readings:
      - {label: the bad order, match: '(?m)^state +(failed)$'}
      - {label: quarter-2 reports, match: '(?m)^failures +quarter-2 .*: (.*)$'}
      - {label: the next order, match: '(?m)^state +(whole)$'}
    conclusion: The producer reports its failure and moves on, so one bad order holds up no other report.
    claims:
      - {text: the bad order was abandoned, prints: '(?m)^state +failed$'}
      - {text: quarter-2 has reported why, prints: '(?m)^failures +quarter-2 .*unreadable'}
      - {text: the next report is whole, prints: '(?s)unreadable.*\nstate +whole\n'}
  - exercise: retry
    view: parts

answers: answers.yaml
exercises:
  - id: straggler
    title: A part is missing
    text: |
      Three producers have finished their parts of an order, and the fourth one is frozen. The barrier waits as long as necessary. What has
      the next stage received?
    predict:
      choices:
        - {key: a, text: "three parts, and the fourth one when it arrives"}
        - {key: b, text: "nothing, as long as a part is missing"}
        - {key: c, text: a report on three quarters of the text}
        - {key: d, text: "an error"}
    hints:
      - text: What is a join for? What could the next stage do with three parts?
      - text: Run `ddsctl fault inject pause quarter-3 --for 8s`, and look at `curl 'http://127.0.0.1:21250/joins.txt?state=waiting&limit=1'`.
        cost: 1

  - id: pile-up
    title: How many joins pile up?
    points: 2
    text: |
      Two orders arrive per second, and each starts a join that needs all four producers. `quarter-3` is frozen for ten seconds. The other
      three producers keep working. How many joins are waiting at the end of these ten seconds?
    predict:
      number:
        unit: joins
        min: 0
        max: 200
        measure:
          steps:
            - *patient
            - until: max(stat:join_waiting{node=join}) <= 2
            - inject: [pause, quarter-3]
          settle: 7s
          window: 3s
          value: last(stat:join_waiting{node=join})
        tolerance: {absolute: 8}
    hints:
      - text: How many of the orders that arrive in the meantime are released?
      - text: None of them. So two joins per second pile up, for ten seconds.
        cost: 1

  - id: catch-up
    title: The straggler comes back
    text: |
      `quarter-3` was frozen for a while, and now resumes. It needs less than a tenth of a second per part, and two orders still arrive per
      second. How does the next stage receive the reports that have piled up?
    predict:
      choices:
        - {key: a, text: "two per second, so all later reports stay late by the length of the freeze"}
        - {key: b, text: "in a burst, many times faster than orders ever arrive"}
        - {key: c, text: "slowly, because all four parts have to be produced again"}
        - {key: d, text: "not at all: the producer only sees the orders that arrive from now on"}
    hints:
      - text: What sets the pace of a producer that finds work waiting?

  - id: killed-barrier
    title: The barrier dies at the worst moment
    text: |
      The barrier has sent a finished join to the next stage, and is killed before it can record that. Each join is sent with its name as an
      *idempotency key*, an ID by which the receiver recognises a request. What happens when the barrier restarts?
    predict:
      choices:
        - {key: a, text: the report is lost}
        - {key: b, text: all four parts are produced again}
        - {key: c, text: "it sends the join again, and there is still only one report"}
        - {key: d, text: there are two reports}
    hints:
      - text: What does the journal contain about this join? What can the barrier know?
      - text: The barrier sends the name of each join to the next stage as the `Idempotency-Key`.
        cost: 1

  - id: go-on
    title: Continue without the missing part
    points: 2
    needs: [straggler]
    text: |
      Give the barrier a *timeout* of at most five seconds. After that, it must release
      a *partial result*: a report that lists what is missing. But a part that is only about a second late must still get in.

      `curl --request PUT 'http://127.0.0.1:21250/policy?late=...&patience=...'` changes the barrier's policy for all joins. `late` is
      `wait`, `release` or `fail`, and `patience` is the timeout, such as `30s`. The check orders three reports: while all producers are
      running, while `quarter-3` is slow, and while it is frozen.
    do:
      all: true
      checks:
        - text: with all producers running, a report is complete
          command: &ordered {node: quarter-1, run: [sh, /etc/lab/order.sh], match: '"state":"whole"', timeout: 40s}
        - text: a producer that is only about a second late still gets its part into the report
          steps:
            - traffic: {workload: orders, rate: 0}
            # The slow producer must not have earlier orders to work off.
            - run: {node: join, run: [/ddsctl, node, fetch, --timeout, 45s, "http://127.0.0.1:8080/settled?within=40s"], timeout: 50s}
            - inject: [delay, "quarter-3->join", --delay, 600ms]
          command: *ordered
        - text: with one producer frozen, the report is released within about five seconds, and lists the missing part
          figure: time until the report is released
          unit: s
          steps:
            - inject: [pause, quarter-3]
          command: {<<: *ordered, match: '"state":"partial".*"missing":\["quarter-3"\],"seconds":([0-9.]+)', number: {max: 6}}
        - text: the time limit is at most five seconds
          figure: time limit
          unit: s
          # Without parameters, this request changes nothing.
          command: {node: join, run: [/ddsctl, node, fetch, --method, PUT, "http://127.0.0.1:8080/policy"], match: '"patience_seconds":([0-9.]+)', number: {max: 5}}
    hints:
      - text: Which of the three values of `late` releases an incomplete report?
      - text: Run `curl --request PUT 'http://127.0.0.1:21250/policy?late=release&patience=4s'`.
        cost: 1

  - id: backup
    title: A straggler that costs nothing
    points: 3
    needs: [straggler]
    text: |
      Each of the three policies costs something. Make a copy of the lab (`ddsctl lab init join-barrier ./my-join-barrier`), and change `compose.yaml`
      so that a single frozen producer of `quarter-3` costs nothing: the report has to have all four parts within eight seconds. Apply it with
      `ddsctl lab apply ./my-join-barrier`.

      The service `quarter-3` has to keep producing this part. The check freezes one of its producers, and orders reports on any words.
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: with one producer frozen, a report is still complete
          steps:
            - inject: [pause, quarter-3, --random]
          command: *ordered
        - text: reports on any word still consist of the four quarters of the text
          steps:
            - inject: [pause, quarter-3, --random]
          command:
            node: quarter-1
            run:
              - sh
              - -ec
              - |
                for word in $(awk 'NR % 4 == 3' /corpus/kjv.txt | shuf -n 50 | grep -oE ' [a-z]{5,}\b' | shuf -n 2) bread; do
                  right=$(grep -niw "$word" /corpus/kjv.txt | awk -F : '
                    { n[$1 % 4]++ } END { printf "quarter-1 %d, quarter-2 %d, quarter-3 %d, quarter-4 %d", n[1], n[2], n[3], n[0] }')
                  name=order-$(date +%s%N)
                  /program/ddsctl node fetch --method POST --body "$word" "http://join:8080/joins?name=$name" > /dev/null
                  got=$(/program/ddsctl node fetch --timeout 20s "http://join:8080/joins/$name.txt?within=8s" | sed -n 's/^parts  *//p')
                  [ "$got" = "$right" ] || { echo "the report on \"$word\" has ${got:-no parts} instead of $right"; exit 1; }
                done
                echo "$word: $got"
            match: "bread: quarter-1 87, quarter-2 67, quarter-3 92, quarter-4 84" # so the text is unchanged
            timeout: 60s
        - text: the service quarter-3 still does the work, so freezing it proves something
          command:
            node: quarter-1
            run:
              - sh
              - -ec
              - |
                /program/ddsctl node fetch http://quarter-3:8080/metrics | grep -E '^producer_parts_total.*(recorded|known)' ||
                  { echo "a producer of quarter-3 has not delivered any part"; exit 1; }
          within: 5s
        - text: the latest complete reports count each part once
          command: {node: quarter-1, run: [sh, -c, "sh /etc/lab/compare.sh 20 | tail -n 1"], match: "[1-9][0-9]* right, 0 wrong", timeout: 40s}
          within: 12s # until the reports of an earlier attempt are no longer among them
    hints:
      - text: The barrier records each part once, no matter which producer sends it. Which other producer could send the part of `quarter-3`?
      - text: "Use `deploy: {replicas: 2}`."
        cost: 1

  - id: retry
    title: Give a failed part another chance
    points: 3
    text: |
      `release.py` gives up on a part at its first failure, although a second attempt often succeeds. Make a copy of the lab (`ddsctl lab init join-barrier ./my-join-barrier`),
      change `decide` in `release.py`, and apply the change (`ddsctl lab apply ./my-join-barrier`). The top of the file lists what you can use.

      1. **Retry** a failed part, so that it gets up to three attempts in all. Let between 0.5 s and 2 s pass after each failure. Do not sleep, because
         all reports share this function.
      2. **Give up** on a part after its third failure, or at once if the failure is permanent. Then do what `release.py` does now: abandon the
         report immediately, unless the policy is `release`.
      3. **Keep the timeout.** It must work as before, even while a part is being retried.
    edit:
      files: [release.py]
      all: true
      checks:
        - text: a part that fails once or twice is retried after a pause
          simulated: true
          command: {node: join, run: [python3, /app/checks.py, retries], timeout: 45s}
        - text: the barrier gives up after three failures, or after a permanent one
          simulated: true
          command: {node: join, run: [python3, /app/checks.py, giving-up], timeout: 45s}
        - text: the timeout works as before
          simulated: true
          command: {node: join, run: [python3, /app/checks.py, timeout], timeout: 45s}
        - text: in the running lab, a report is complete although one of its parts fails twice
          steps: [*patient]
          command: {<<: *ordered, run: [sh, /etc/lab/order.sh, "", flaky], match: '"state":"whole".*attempt 2'}
    hints:
      - text: "Loop over `join.failures`. For each one, there are three choices: give up, call `failure.retry()`, or do nothing until a later call."
      - text: Do not return `WAIT` from that loop. Another part may have failed too, and the lines below the loop still have to check the timeout.
      - text: |
          Replace the `if` about `join.failures` and its `return` with:

          ```python
          for failure in join.failures:
              if failure.permanent or failure.attempts >= 3:
                  if policy.late != "release":
                      return ABANDON
              elif failure.seconds >= 0.5:
                  failure.retry()
          ```
        cost: 2

version: 1
short_path: true
title: Word count with MapReduce
chapter: 12
pattern: reduce
section: "Hands On: Count"
terms: [MapReduce, map, reduce, tree aggregation, combiner, work queue, idempotence, fault tolerance]
summary: Three workers count the words of a real text with MapReduce. You add a combiner, kill a worker and the queue, and compare the result with that of sort and uniq.

services:
  program: {kind: install, role: init}
  corpus: {kind: corpus, role: init}
  coordinator: &service
    kind: reduce
    role: coordinator
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue: {<<: *service, kind: workqueue, role: manager}
  worker: {<<: *service, kind: worker, role: map and merge}

links:
  - {from: host, to: coordinator, port: 8080, label: you}
  - {from: host, to: queue, port: 8080, label: the queue}
  - {from: client, to: coordinator, port: 8080, label: orders}
  - {from: queue, to: coordinator, port: 8080, label: items, pull: true}
  - {from: worker, to: queue, port: 8080, label: tasks, pull: true}
  - {from: worker, to: coordinator, port: 8080, label: "text, results", pull: true}

workloads:
  # A new run is always needed. Only one is active at a time.
  - name: orders
    target: http://coordinator:8080/runs
    arrival: {process: constant, rate: 0.5}
    connections: 2
    timeout: 5s
    mix:
      - {operation: request, method: POST}

urls:
  - {service: coordinator, port: 8080, scheme: http, path: /result, label: the result}
  - {service: coordinator, port: 8080, scheme: http, path: /runs, label: the runs}
  - {service: queue, port: 8080, scheme: http, path: /stats.txt, label: its statistics}

experiments:
  - name: more-workers
    label: count the words
    about: one run over the whole text; each worker reads 300 kB per second
    condition: Each worker is limited to reading 300 kB per second.
    view: tree
    steps:
      # The run starts after this order, so all of its steps belong to the current design.
      - &count {run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done"', timeout: 2m}}
    settle: 10ms
    window: 3s # until the statistics are those of this run
    figure: time to the result
    command: &duration {node: coordinator, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^reduce_seconds (\S+)$'}
    unit: s
    must: # the size of the right counts, which alone.sh computes
      - {expect: "last(stat:reduce_result_bytes{node=coordinator}) == 131201", otherwise: the counts are wrong}
    price_in_words: Three machines instead of one. The last merge still runs on one of them.
    designs:
      - {label: one worker, variant: one-worker}
      - label: three workers
        should: help
        why: The workers count different parts at the same time, and any of them can merge two counts.
  - name: map-output
    label: slow the network
    about: each worker can send 2 Mbit per second
    condition: Each worker can send only 2 Mbit per second.
    view: sizes
    steps:
      - inject: [rate, "worker->coordinator", --rate, 2mbit]
      - *count
    settle: 10ms
    window: 1s
    figure: time to the result
    command: *duration
    unit: s
    price:
      figure: wrong results
      command: {node: worker-1, run: [sh, -c, "sh /etc/lab/alone.sh >/dev/null 2>&1 && echo 0 || echo 1"], timeout: 1m}
      noise: 0.5
      worth: Free for a sum, whose order does not matter. A mean of means would be wrong.
    designs:
      - label: no combiner
      - label: add a combiner
        variant: combined
        should: help
        costs: same
        why: Each map step writes one line per distinct word, instead of one per word.

try:
  - label: kill a worker
    run: ddsctl fault inject kill worker-2
    about: watch what happens to its step
  - label: show the top words
    run: curl -sf --retry 20 --retry-all-errors --retry-delay 1 http://127.0.0.1:21210/result | sort -n -k 2 | tail -n 4
    about: from the last finished run
  - label: verify the result
    run: curl -sf --retry 20 --retry-all-errors --retry-delay 1 http://127.0.0.1:21210/result >/dev/null && ddsctl lab exec worker-1 sh /etc/lab/alone.sh
    about: count on a single machine, and compare

variants:
  one-worker:
    about: a single worker does all steps
    compose: compose.one-worker.yaml
  combined:
    about: each map step runs a combiner, which adds up its own words first
    files: {count.sh: count_combined.sh}
  chain:
    about: the results are merged one after another into a running total, instead of as a tree
    files: {planner.py: planner_chain.py}

outcome:
  figures:
    - name: finished steps
      value: "stat:worker_jobs_total_per_second{outcome=done}"
      unit: /s
      window: 1s
      for: 4s
      bad_if: "== 0"
      bad: "no step has finished for {time}"
      good: "steps finish at {value}"

items: {title: steps, from: [queue]}

views:
  - name: tree
    title: map and merge steps by run
    widget: levels
    draw: cells
    series:
      - {value: "stat:reduce_*steps{state=done}", run: "{run}", row: &level "{level} {step}", key: &step "{level}-{first}", part: done}
      - {value: "stat:reduce_*steps{state=due}", run: "{run}", row: *level, key: *step, part: to do}
      - {value: "stat:reduce_*steps{state=blocked}", run: "{run}", row: *level, key: *step, part: blocked}
    tones: {done: good, to do: cyan, blocked: idle}
  - name: sizes
    title: map input and output
    widget: levels
    unit: B
    series:
      - {value: "stat:reduce_read_bytes", row: map input}
      - {value: "stat:reduce_map_bytes", row: map output}

lesson:
  - show: Map and merge
    experiment: more-workers
    conclusion: The parts are counted in parallel, so more machines give the same result sooner.
    view: tree
    needs:
      - until: max(stat:reduce_seconds{node=coordinator}) > 0 # there is a result
    claims:
      - {text: 'the most frequent word is "the", with 63,919 uses', prints: '(?m)^the 63919\s*\z'}
  - exercise: combiner
    question: A map step adds up its own words first. By what factor does its output shrink?
    quantity: factor by which the output shrinks in bytes
    conclusion: A combiner writes one line per distinct word. That is a sixteenth of the lines, but they are longer.
    code: Map and reduce
    view: sizes
    moment:
      when: ["stat:reduce_map_bytes > 5000000", "stat:reduce_read_bytes < 5000000"]
      mark: map output
      text: Without a combiner, the map steps write more than they read.
  - exercise: combine
    fixes: combiner
    problem: The map steps write a line for every word that they read, and all of these lines have to cross the network.
    experiment: map-output
    conclusion: A combiner adds up the words of each part first, so far less has to cross a slow network.
    view: sizes
    moment:
      when: ["stat:reduce_map_bytes < 500000", "stat:reduce_read_bytes > 4000000"]
      window: 1s
      mark: map output
      text: With the combiner, the maps write much less than they read.
  - exercise: made-twice
    question: A worker dies after it has stored its counts, so its step runs again. How many times do these words count?
    answered_by: A worker and the queue die
  - show: A worker and the queue die
    quantity: words counted in all
    readings:
      - {label: on a single machine, match: 'equal: .* (\d+) in all', unit: words}
      - {label: "by the workers, despite the crash", match: 'equal: .* (\d+) in all', unit: words}
    conclusion: A step that runs again stores its result under the same name, so each word counts exactly once.
    conclusion_if: ["by the workers, despite the crash == 791450"]
    code: The reduction tree
    view: tree
    needs:
      - until: last(stat:reduce_parts_there{node=coordinator}) > 3 # a run is in progress
    claims:
      - {text: the run has finished, prints: 'state +done'}
      - {text: each word has the same count as on a single machine, prints: 'equal: 12544 different words, 791450 in all'}
    moment:
      after: ["stat:reduce_steps{state=done} >= 14"]
      when: ["stat:reduce_earlier_steps{state=done} == 31", "stat:reduce_steps{state=done} < 14", "faults == 0"]
      window: 1s
      main: true
      text: The queue and the worker came back, and the interrupted run has finished.
  - show: A chain instead of a tree
    quantity: merges that must run one after another
    readings:
      - {label: in a tree, given: 4, unit: merges}
      - {label: in a chain, match: 'levels +(\d+)', unit: merges}
    conclusion: Both need 15 merges for the same counts, but in a chain no two merges can run at the same time.
    conclusion_if: [in a chain == 15]
    view: tree
    variant: chain
    claims:
      - {text: each merge has waited for the one before, prints: '(?s)state +done.*levels +15'}
      - {text: each word has the same count as on a single machine, prints: 'equal: 12544 different words, 791450 in all'}

answers: answers.yaml
exercises:
  - id: made-twice
    title: Counted twice?
    text: |
      A worker has counted its part of the text and stored the result under the name of that part. It is killed before it can tell the queue. When its lease has
      expired, another worker gets the same step and does it again. How many times do the words of this part count in the end?
    predict:
      choices:
        - {key: a, text: "twice: both results are merged"}
        - {key: b, text: "once: only one of the two results is kept"}
        - {key: c, text: "not at all: the queue was never told that the step is done"}
        - {key: d, text: "once or twice, depending on which result is merged first"}
    hints:
      - text: What is the name of a result, and where does it come from?
      - text: "`curl http://127.0.0.1:21210/metrics | grep again` shows how many results already existed."
        cost: 1

  - id: combiner
    title: What a combiner saves
    points: 2
    text: |
      A map step writes one line for each word that it reads: `the 1`, `the 1`, `the 1`. It could add up its own words first, and write
      `the 3912`. This is called a *combiner*. Each of the 16 parts has 50,000 words, as many as a short novel, and about 3,100 distinct
      ones. The average line would grow from 7 to 10 bytes. By what factor would the map output shrink, in bytes?
    predict:
      number:
        unit: times
        min: 1
        max: 1000
        measure:
          settle: 100ms
          command: {node: worker-1, run: [sh, /etc/lab/saves.sh], match: '([0-9.]+) times fewer', number: {min: 1}, timeout: 1m}
        tolerance: {relative: 0.4}
    hints:
      - text: With a combiner, there is one line per distinct word. The lines are longer on average, because rare words are long.
      - text: Divide 50,000 × 7 bytes by 3,100 × 10 bytes.
        cost: 1
    personal:
      parameters:
        megabytes: [2, 3, 5, 8, 12, 20, 30, 50, 80, 120, 200, 300]
      text: |
        A map step writes one line for each word that it reads: `the 1`, `the 1`, `the 1`. It could add up its own words first, and write
        `the 3912`. This is called a *combiner*. A part has 50,000 words, of which 3,100 are different. A line has 7 bytes on average now, and
        would have 10 bytes then, because rare words are long. For a longer text with more such parts, the map steps write {{megabytes}} MB
        with a combiner. How many MB do they write without one?
      number:
        unit: MB
        max: 100000
        measure: {scale: "{{megabytes}}"}
        tolerance: {relative: 0.2}

  - id: combine
    title: Write a combiner
    points: 3
    needs: [combiner]
    text: |
      Make a copy of the lab (`ddsctl lab init reduce-count ./my-reduce-count`), and change `count.sh` so that all map steps together write less than 1
      MB. Each map step has to add up its own words, and still print lines of the form `WORD NUMBER`. The result must stay the same.
      Apply it with `ddsctl lab apply ./my-reduce-count`.
    edit:
      files: [count.sh]
      all: true
      checks:
        - text: a map step adds up the words of its own part
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                shuf -n 2000 /corpus/kjv.txt > part
                sh /etc/lab/count.sh map part > got
                cut -d ' ' -f 2- part | tr A-Z a-z | tr -cs a-z '\n' | awk '
                  function fail(why) { print "for 2,000 random verses, the map step " why; exit 1 }
                  NF && FILENAME != "got" { right[$1]++ }
                  NF && FILENAME == "got" { lines[$1]++; got[$1] = $2 }
                  END {
                    for (w in lines) if (lines[w] > 1) fail("prints " lines[w] " lines for the word \"" w "\"")
                    for (w in lines) right[w] += 0
                    for (w in right) if (got[w] != right[w] || !right[w]) fail("counts \"" w "\" " (got[w] + 0) " times instead of " right[w])
                  }' - got
        - text: all map steps together write less than 1 MB
          figure: output of the map steps
          unit: bytes
          command: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done".*"map_bytes":([0-9]+)', number: {min: 100000, max: 1000000}, timeout: 2m}
        - text: the result is the same as on a single machine (a merge needs sorted lines)
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: "equal: ", timeout: 1m}
    hints:
      - text: The words are already sorted. Which program counts repeated lines?
      - text: Replace `sort | sed 's/$/ 1/'` with `sort | uniq -c | awk '{ print $2, $1 }'`.
        cost: 1

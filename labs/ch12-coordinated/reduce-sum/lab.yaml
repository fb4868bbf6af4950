version: 1
title: Sums and means with MapReduce
chapter: 12
pattern: reduce
section: Sum
terms: [MapReduce, partial aggregate, associative, commutative, weighted mean]
summary: Workers merge partial sums and means, but only the sums are right. They stay exact whatever you kill, and you measure how wrong a mean of means is.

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
  - name: mean-of-means
    label: merge the means
    about: one run that finds the mean length of the verses with the word begat
    condition: One part of the text has a single verse with "begat", and another has 53.
    view: means
    steps:
      # The run starts after this order, so all of its steps use the current script.
      - run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done"', timeout: 2m}
    settle: 10ms
    window: 1s
    figure: error of the mean for begat
    command:
      node: worker-1
      run:
        - sh
        - -c
        - |
          /program/ddsctl node fetch http://coordinator:8080/result |
            awk '$1 == "begat" { off = $4 / ($3 / $2) - 1; printf "%.3f\n", off < 0 ? -off : off }'
    unit: "%"
    price:
      figure: time to the result
      command: {node: coordinator, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^reduce_seconds (\S+)$'}
      unit: s
      worth: "Free: each partial result only has to carry its count, and the workers still merge in parallel."
    designs:
      - label: a plain mean of means
      - label: weight the means
        variant: weighted
        should: help
        costs: same
        why: A part with 47 verses now counts 47 times as much as a part with one.

try:
  - label: kill two workers
    run: ddsctl fault inject kill worker-2 worker-3
    about: watch which merges have to wait for their steps
  - label: check the means
    run: curl -sf --retry 20 --retry-all-errors --retry-delay 1 http://127.0.0.1:21220/result >/dev/null && ddsctl lab exec worker-1 sh /etc/lab/alone.sh
    about: compare each mean of means with the true mean
  - label: sum the squares too
    variant: squares
    about: for the standard deviation; it is right from the next whole run on
  - label: show the result
    run: curl -sf --retry 20 --retry-all-errors --retry-delay 1 http://127.0.0.1:21220/result
    about: for each word, its verses, their words, and the merged mean

variants:
  squares:
    about: also sums the squares, which give the standard deviation
    files: {sum.sh: sum_squares.sh}
  weighted:
    about: each merge weights the two means by their numbers of verses
    files: {sum.sh: sum_weighted.sh}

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
    - name: error of the mean
      value: "stat:from_means{word=begat} - stat:from_sums{word=begat}"
      unit: words
      bad_if: "> 0.5"
      bad: "the mean is off by {value} words"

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
  - name: means
    title: mean verse length by method
    widget: levels
    unit: words
    command:
      node: worker-1
      run:
        - sh
        - -c
        - |
          /program/ddsctl node fetch http://coordinator:8080/result 2> /dev/null | awk '$1 ~ /^(begat|bread)$/ && $2 > 0 {
            printf "from_sums{word=\"%s\"} %.1f\nfrom_means{word=\"%s\"} %.1f\n", $1, $3 / $2, $1, $4 }'
      every: 3s
    series:
      - {value: "stat:from_sums{word=begat}", row: "begat: from the sums", part: correct}
      - {value: "stat:from_means{word=begat}", row: "begat: mean of means", part: merged}
      - {value: "stat:from_sums{word=bread}", row: "bread: from the sums", part: correct}
      - {value: "stat:from_means{word=bread}", row: "bread: mean of means", part: merged}
    tones: {correct: good, merged: warn}

lesson:
  - exercise: mean-of-means
    question: Each merge takes the mean of two means. How far is the result too high?
    quantity: error of the mean of means
    baseline: all 13 averaged at once
    given: 69
    conclusion: A few long verses count as much as many short ones. Merging in pairs weights the parts unevenly, which adds to the error here.
    conclusion_if: [measured > baseline]
    view: means
    moment:
      when: ["stat:from_means{word=begat} > 20", "stat:from_sums{word=begat} < 18"]
      window: 2s
      mark: "begat: mean of means"
      main: true
      text: For begat, which is spread unevenly, the mean of means is far from the true mean.
  - show: The map step
    experiment: mean-of-means
    conclusion: The parts differ in size. If each mean counts in proportion to its verses, the merged mean is exact.
    code: Merging partial aggregates
    claims:
      - {text: thirteen of the sixteen parts contain the word, prints: '\A(begat .*\n){13}\z'}
      - {text: "two of them have many short verses: 47 and 53", prints: '(?s)begat 47 \d+ 13\..*begat 53 \d+ 12\.'}
  - exercise: what-merges
  - exercise: squares
  - show: Two workers die
    quantity: the run during which two workers died
    readings:
      - {label: state, match: 'state +(\w+)'}
      - {label: compared with a single machine, match: 'equal: all sums'}
    conclusion: Two workers died and came back. The run has finished, with exactly the right sums.
    view: tree
    needs:
      # One run has just ended, so the next one has just begun.
      - until: max(stat:reduce_runs_total_per_second{node=coordinator}) > 0
    claims:
      - {text: the run has finished, prints: 'state +done'}
      - {text: all sums are the same as on a single machine, prints: 'equal: all sums'}
      - {text: the mean of means is about 80 % too high for begat, prints: 'begat: .* off by \+[78]\d\.'}
      - {text: "it is almost right for bread", prints: 'bread: .* off by [-+][0-4]\.'}
    moment:
      when: ["stat:reduce_steps{state=done, level=0} >= 12", "faults == 0"]
      window: 1s
      text: The workers are back, and the run goes on.

answers: answers.yaml
exercises:
  - id: mean-of-means
    title: A mean of means
    points: 2
    text: |
      The verses with the word *begat* have 14.7 words on average. Two parts of the text hold 100 of them, with means of about 13 words.
      Eleven other parts share the remaining 39, and their means average about 27. Each merge takes the mean of two means. By about what
      percentage is the final result too high? (If it is too low, enter a negative number.)
    predict:
      number:
        unit: "%"
        min: -100
        max: 300
        measure:
          steps:
            - until: max(stat:reduce_seconds{node=coordinator}) > 0 # there is a result
          settle: 100ms
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: 'begat: .* off by ([-+0-9.]+) %', timeout: 1m}
        tolerance: {absolute: 30}
    hints:
      - text: The parts have the means 14, 37, 30, 11, 12, 19, 10, 16, 35, 71, 17, 25 and 25. Does one with a single verse count less than one with 47?
      - text: It does not. So the result is close to the mean of the thirteen numbers, which is about 25.
        cost: 1

  - id: what-merges
    title: What can be merged?
    text: |
      Each worker sees one part of the data, and keeps a partial aggregate of a few numbers. For which of these values is that not enough to
      calculate the exact result for all the data?
    predict:
      choices:
        - {key: a, text: "the mean"}
        - {key: b, text: the length of the longest verse}
        - {key: c, text: "the median"}
        - {key: d, text: "the standard deviation"}
    hints:
      - text: "Try it with two parts: 1 2 9 and 3 4 5. Which few numbers would you keep for each?"

  - id: squares
    title: Add the standard deviation
    points: 3
    needs: [what-merges]
    text: |
      Make a copy of the lab (`ddsctl lab init reduce-sum ./my-reduce-sum`), and change `sum.sh` so that each line has a fifth column: the sum of the
      squared verse lengths, in words. You can calculate the standard deviation from it. The script has to work for any text.
      Apply your change with `ddsctl lab apply ./my-reduce-sum`.
    edit:
      files: [sum.sh]
      all: true
      checks:
        - text: the map step squares the length of each verse, and the merge step adds up the squares
          simulated: true
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                step() { sh /etc/lab/sum.sh "$@"; }
                for word in begat bread love sword; do
                  lengths=$(shuf -i 2-150 -n 4 | paste -s -d ' ')
                  set -- a a b c
                  for n in $lengths; do echo "V$n $word" $(yes and | head -n $((n - 1))) >> "$1"; shift; done
                  echo "$word $lengths" >> drawn
                done
                for part in a b c; do step map $part > $part.sum; done
                step merge a.sum b.sum > both; step merge c.sum both > total
                awk 'FILENAME == "total" { got[$1] = $5; next }
                  { right = $2 ^ 2 + $3 ^ 2 + $4 ^ 2 + $5 ^ 2 }
                  got[$1] != right { printf "%s: for verses of %d, %d, %d and %d words, the fifth column is %s instead of %d\n",
                    $1, $2, $3, $4, $5, got[$1] == "" ? "missing" : got[$1], right; exit 1 }' total drawn
        - text: the sums of the squares are the same as on a single machine
          steps:
            - run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done"', timeout: 2m}
          command: {node: worker-1, run: [sh, -c, "sh /etc/lab/alone.sh 2>&1 | tail -n 1 | sed 's/equal: all sums/the result has no fifth column/'"], match: "equal: all squares", timeout: 1m}
    hints:
      - text: A verse has `NF - 1` words, because the first field is its name. Both steps need the new column.
      - text: In map, add `squares[wanted[i]] += (NF - 1) ^ 2`, and in merge, add `squares[$1] += $5`. In both, add `%d` and the value at the end of the line.
        cost: 1

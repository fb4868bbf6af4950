version: 1
title: Histograms and percentiles with MapReduce
chapter: 12
pattern: reduce
section: Histogram
terms: [MapReduce, histogram, bucket, percentile, quantile, relative error]
summary: Workers build histograms of verse lengths, and merge them into one. The counts are exact, whatever you kill, but the percentiles are only as precise as the buckets.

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
  - name: tail
    label: find a percentile
    about: one run that finds the 99th percentile of the verse lengths in 16 parts
    condition: The text has 16 parts, and a bucket is 50 characters wide.
    view: tree
    steps:
      # The run starts after this order, so all of its steps use the current script.
      - &run {run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done"', timeout: 2m}}
    settle: 10ms
    window: 1s
    figure: error of the 99th percentile
    command:
      node: worker-1
      run:
        - sh
        - -ec
        # A line is a length, a percentile with its weight, or a bucket, within which it interpolates as Prometheus does.
        - |
          exact=$(cut -d ' ' -f 2- /corpus/kjv.txt | awk '{ print length($0) }' | sort -n |
            awk '{ sorted[NR] = $1 } END { print sorted[int((99 * NR + 99) / 100)] }')
          /program/ddsctl node fetch http://coordinator:8080/result | sort -n | awk -v exact="$exact" '
            { from[NR] = $1; width[NR] = NF == 3 ? $2 - $1 : 0; verses[NR] = NF > 1 ? $NF : 1; upto[NR] = all += verses[NR] }
            END {
              if (!all) exit 1
              for (b = 1; upto[b] < 0.99 * all; b++);
              off = (from[b] + width[b] * (1 - (upto[b] - 0.99 * all) / verses[b])) / exact - 1
              printf "%.3f\n", off < 0 ? -off : off
            }'
    unit: "%"
    noise: 0.005 # the same text always gives the same result
    price:
      figure: data from the map steps
      command: &mapped {node: coordinator, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^reduce_map_bytes (\S+)$'}
      unit: B
      worth: A histogram is nearly always worth its size, which hardly grows with the input. Send every value only if you need the exact result.
    designs:
      - {label: mean of percentiles, variant: percentiles}
      - label: merge histograms
        should: help
        costs: more
        why: Counts add up exactly. Only the place within one bucket has to be estimated.
      - label: send every value
        variant: lengths
        should: help
        costs: more
        why: The result is exact, but the last merge has to hold all values.
  - name: median
    label: estimate the median
    about: one run; the histogram only tells which bucket contains the median
    condition: Equal buckets are 50 characters wide. Growing ones are 8 % wide.
    view: quantiles
    steps: [*run]
    settle: 10ms
    window: 1s
    figure: uncertainty of the median
    command:
      node: worker-1
      run:
        - sh
        - -c
        - |
          /program/ddsctl node fetch http://coordinator:8080/result | sort -n | awk '
            { from[NR] = $1; to[NR] = $2; upto[NR] = all += $3 }
            END { for (b = 1; upto[b] < all / 2; b++); printf "%.3f\n", to[b] / from[b] - 1 }'
    unit: "%"
    price:
      figure: data from the map steps
      command: *mapped
      unit: B
      worth: Worth it if small values matter as much as large ones, as with latencies. More buckets have to be sent and stored.
    designs:
      - label: equal buckets
      - label: use growing buckets
        variant: relative
        should: help
        costs: more
        why: Each bucket starts 8 % above the previous one, so short verses get narrow buckets.

try:
  - label: check the percentiles
    run: curl -sf --retry 20 --retry-all-errors --retry-delay 1 http://127.0.0.1:21230/result >/dev/null && ddsctl lab exec worker-1 sh /etc/lab/alone.sh
    about: compare the last run's ranges with the exact values
  - label: kill a worker
    run: ddsctl fault inject kill worker-2
    about: watch what happens to its step
  - label: kill the coordinator
    run: ddsctl fault inject kill coordinator
    about: it keeps all partial results on its disk

variants:
  percentiles:
    about: each part reports only its own 99th percentile, and the merges average them
    files: {histogram.sh: percentiles.sh}
  lengths:
    about: the map steps send the length of every verse
    files: {histogram.sh: lengths.sh}
  relative:
    about: "exponential buckets: each starts 8 % above the previous one"
    files: {histogram.sh: histogram_relative.sh}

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
    - name: doubt of the median
      value: "stat:bucket_width{p=50}"
      unit: characters
      bad_if: "> 20"
      bad: "the median may be off by {value}"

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
  - name: histogram
    title: verses by length
    widget: levels
    unit: verses
    series:
      - {value: "stat:verses", row: "length from {from}"}
    note: in characters; the last row has all longer verses
  - name: quantiles
    title: percentile ranges of verse length
    widget: levels
    unit: at most
    command:
      node: worker-1
      run:
        - sh
        - -c
        - |
          /program/ddsctl node fetch http://coordinator:8080/result 2> /dev/null | sort -n | awk '
            $3 > 0 { from[++n] = $1; to[n] = $2; upto[n] = all += $3; verses[$1 < 250 ? int($1 / 50) * 50 : 250] += $3 }
            END { for (start in verses) printf "verses{from=\"%d\"} %d\n", start, verses[start] }
            END { for (i = split("50 90 99", q); n && i; i--) {
              for (b = 1; upto[b] < all * q[i] / 100; b++);
              printf "bucket_start{p=\"%d\"} %d\nbucket_width{p=\"%d\"} %d\n", q[i], from[b], q[i], to[b] - from[b] } }'
      every: 3s
    series:
      - {value: "stat:bucket_start", row: "percentile {p}", part: at least}
      - {value: "stat:bucket_width", row: "percentile {p}", part: "+"}
    tones: {at least: good, "+": warn}
    note: in characters; + is the width of the bucket

lesson:
  - show: The merged histogram
    view: histogram
    needs:
      # There is a result, and its buckets are those of the original script.
      - &result
        run: {node: worker-1, run: [sh, -c, 'until [ "$(/program/ddsctl node fetch http://coordinator:8080/result | wc -l)" -eq 10 ]; do sleep 1; done'], timeout: 2m}
    claims:
      - {text: "there are ten buckets, each 50 characters wide", prints: '\A0 50 \d+\n50 100 \d+\n(\d*[05]0 \d+[05]0 \d+\s*){8}\z'}
  - exercise: sharper
  - exercise: how-wide
    question: Buckets are 50 wide, and the median is near 120. How precisely is it known?
    quantity: how far the upper bound exceeds the lower
    conclusion: The histogram only knows the median's bucket, which is wide compared with the median.
    code: Building and merging histograms
    view: quantiles
    moment:
      when: ["stat:bucket_width{p=50} == 50", "stat:bucket_width{p=99} == 50"]
      mark: percentile 50
      main: true
      text: All buckets are equally wide, so the median is as uncertain as the much larger 99th percentile.
  - exercise: relative
    fixes: how-wide
    problem: All buckets are 50 characters wide. That is too coarse for small values, so the median is known only to within 50 %.
    experiment: median
    conclusion: Short verses now have narrow buckets, so the median is known more precisely.
    view: quantiles
    moment:
      when: ["stat:bucket_width{p=50} < 20", "stat:bucket_width{p=50} > 0", "stat:bucket_width{p=90} < 30"] # no old buckets are left
      window: 1s
      mark: percentile 50
      text: Short verses now have narrow buckets, so the median is known more precisely.
  - exercise: quantiles-of-parts
    answered_by: none
  - show: The coordinator dies
    experiment: tail
    conclusion: Histograms merge exactly, even after a crash. They give nearly the true percentile from little data, and a mean of percentiles does not.
    view: tree
    needs:
      # One run has just ended, so the next one has just begun.
      - until: max(stat:reduce_runs_total_per_second{node=coordinator}) > 0
    claims:
      - {text: the run has finished, prints: 'state +done'}
      - {text: each bucket has the same count as on a single machine, prints: 'equal: 31102 verses in 10 buckets'}
    moment:
      when: ["faults == 0", "stat:reduce_steps{state=done, level=0} >= 12"]
      window: 1s
      text: The coordinator and the worker are back, and the run goes on.

answers: answers.yaml
exercises:
  - id: sharper
    title: The middle or the tail?
    text: |
      A histogram of verse lengths has buckets of 50 characters. Thousands of verses are near the median, and only a few hundred near the
      much longer 99th percentile. Which of the two has the smaller *relative error*, the error as a percentage of the value?
    predict:
      choices:
        - {key: a, text: "the median, because far more verses are near it"}
        - {key: b, text: "the 99th percentile, although few verses are near it"}
        - {key: c, text: "neither, because all buckets are equally wide"}
        - {key: d, text: "both are exact, because every verse was counted"}
    hints:
      - text: The histogram tells you in which bucket a percentile is, and nothing more.

  - id: how-wide
    title: How precise is the median?
    text: |
      Half of the verses are shorter than about 120 characters. The buckets are 50 characters wide, and the first one starts at 0. So the
      histogram only gives you a range for the median. By what percentage is the upper end of this range larger than the lower end?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - *result
          settle: 100ms
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: 'p50 is .*: ([0-9]+) % wide', timeout: 1m}
        tolerance: {absolute: 12}
    hints:
      - text: Which bucket contains 120?
      - text: The one from 100 to 150.
        cost: 1

  - id: quantiles-of-parts
    title: Can you merge percentiles?
    text: |
      Each of sixteen servers reports the 99th percentile of its response times, but no histogram. What is the 99th percentile of all
      responses together?
    predict:
      choices:
        - {key: a, text: the mean of the sixteen numbers}
        - {key: b, text: the largest of the sixteen numbers}
        - {key: c, text: "the mean, weighted by the number of responses"}
        - {key: d, text: "impossible to say, except that it is between the smallest and the largest of them"}
    hints:
      - text: Suppose one server is slow. What if it sends one response in a thousand? And what if it sends one in ten?

  - id: relative
    title: Bound the relative error
    points: 3
    needs: [how-wide]
    text: |
      Make a copy of the lab (`ddsctl lab init reduce-histogram ./my-reduce-histogram`), and change the buckets in `histogram.sh`. The
      histogram must give the median, the 90th and the 99th percentile to within 10 %, with at most 60 buckets. The same script has to
      achieve this for any other text whose verses have from 100 to 2,000 characters, wherever its quantiles are. Apply it with
      `ddsctl lab apply ./my-reduce-histogram`.
    edit:
      files: [histogram.sh]
      all: true
      checks:
        - text: each quantile is known to within 10 %, and the counts are exact
          figure: largest uncertainty of a quantile
          unit: "%"
          steps:
            - run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done"', timeout: 2m}
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: 'equal: .* to within ([0-9]+) %', number: {max: 10}, timeout: 1m}
        - text: there are at most 60 buckets
          figure: buckets
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: 'verses in ([0-9]+) buckets', number: {max: 60}, timeout: 1m}
        - text: for another text, 60 buckets are enough to know every length from 100 to 2,000 to within 10 %
          simulated: true
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                step() { sh /etc/lab/histogram.sh "$@"; }
                # Each length occurs one to three times. One part has mostly long verses, and the other mostly short ones.
                awk 'BEGIN { srand(); for (n = 1; n <= 2000; n++) { verse = verse "a"
                  if (n >= 100) for (i = int(3 * rand()); i >= 0; i--) { print "V", verse > (rand() < n / 2000 ? "a" : "b"); print n } } }' > lengths
                step map a > first; step map b > second
                step merge first second | sort -n | awk '
                  function fail(why) { print why; failed = 1; exit 1 }
                  FILENAME == "lengths" { length_[++all] = $1; next }
                  $3 > 0 && $2 - 1 > 1.101 * $1 { fail("the bucket that starts at " $1 " holds lengths that differ by more than 10 %") }
                  $3 > 0 { buckets++; shortest = length_[verses + 1]; verses += $3 }
                  # A limit may be rounded, so it can be off by one.
                  $3 > 0 && (shortest < $1 - 1 || length_[verses] > $2) { fail("the count of the bucket from " $1 " to " $2 " is wrong") }
                  END { if (!failed) { print buckets + 0 " buckets for " verses + 0 " of " all " verses"; exit buckets > 60 || verses != all } }' lengths -
            timeout: 1m
    hints:
      - text: 10 % of 120 is 12, and 10 % of 300 is 30. The buckets do not have to be equally wide.
      - text: Let each bucket start 8 % above the previous one. The number of the bucket for a length is `int(log(length_) / log(1.08))`, and the bucket starts at `exp(number * log(1.08))`, rounded up.
        cost: 1

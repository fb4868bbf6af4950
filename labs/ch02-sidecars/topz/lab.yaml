version: 1
title: Process introspection with a sidecar
chapter: 2
pattern: sidecar
section: "Hands On: Deploying the topz Container"
terms: [sidecar, introspection, PID namespace, CPU limit, CPU throttling]
summary: A sidecar lists an application's processes, like top. Find the one that uses the most CPU, and one that is being throttled.
cluster: In a cluster, process 1 belongs to the Pod, so the workers and topz keep running if you kill app.

services:
  app:
    kind: web
    role: application
    machine: app
    ready: [{http: {port: 8081, path: /readyz}}]
  worker-a: {kind: web, role: worker, machine: app, ready: [{http: {port: 8082, path: /readyz}}]}
  worker-b: {kind: web, role: worker, machine: app, ready: [{http: {port: 8083, path: /readyz}}]}
  cache: {kind: redis, role: cache}
  topz:
    kind: topz
    role: sidecar
    machine: app
    ready: [{http: {port: 8080, path: /healthz}}]
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: topz, port: 8080, label: your browser}
  - {from: client, to: app, port: 8081, label: visitors and exports}
  - {from: client, to: worker-a, port: 8082, label: jobs}
  - {from: client, to: worker-b, port: 8083, label: jobs}
  - {from: client, to: cache, port: 6379}
  - {from: client, to: topz, port: 8080, label: a monitoring tool}

workloads:
  - &visitors
    name: visitors
    target: http://app:8081/page/{key}
    arrival: {process: poisson, rate: 30}
    timeout: 2s
  # Both workers get the same jobs.
  - &jobs
    name: jobs
    target: [http://worker-a:8082/job, http://worker-b:8083/job]
    arrival: {process: poisson, rate: 20}
    timeout: 2s
  # One worker has additional work.
  - &letters
    name: letters
    target: http://worker-b:8083/hog?for=40ms
    arrival: {process: constant, rate: 8}
    timeout: 5s
    mix: [{operation: request, method: POST}]
  - &cached
    name: cached
    target: redis://cache:6379
    arrival: {process: poisson, rate: 20}
    keys: {count: 100, preload: true}
  - name: monitor
    target: http://topz:8080/topz.txt
    arrival: {process: constant, rate: 1}
    connections: 1
    timeout: 2s
  # A report that computes for a fifth of a second. It is rarely requested.
  - &exports
    name: exports
    target: http://app:8081/hog?for=200ms
    arrival: {process: constant, rate: 0.25}
    connections: 1
    timeout: 10s
    mix: [{operation: request, method: POST}]

urls:
  - {service: topz, port: 8080, scheme: http, path: /topz, label: the application's processes}

experiments:
  - name: introspection
    label: look inside the app
    about: the application has three processes, and its images have no tool that lists them
    condition: The application has three processes, and no tool that lists them.
    view: processes
    window: 2s
    figure: visible app processes, of 3
    command:
      node: cache
      run:
        - bash
        - -c
        - |
          page() { printf 'GET /topz.txt HTTP/1.0\r\n\r\n' >&0; cat; } <>/dev/tcp/topz/8080
          page 2>/dev/null | grep 'node web' | wc -l
    better: higher
    noise: 0.5
    price_in_words: Each instance needs one more container, which can see all of its processes.
    designs:
      - {label: no sidecar, variant: no-sidecar}
      - label: add topz as a sidecar
        should: help
        why: topz shares the application's PID namespace, so its /proc lists those processes.
      - label: run topz on its own
        variant: separate
        should: not-help
        why: In a PID namespace of its own, topz sees only itself.
  - name: throttling
    label: overload the app
    about: CPU-heavy exports push app to its CPU limit
    condition: Four exports per second need more than a quarter of a core.
    view: waiting
    steps:
      - traffic: {workload: exports, rate: 4}
    lasts: true
    settle: 1s
    window: 8s
    figure: visits that take over 30ms
    value: slower{workload=visitors,than=30ms}
    price_in_words: The machine needs a core to spare. Otherwise, other containers wait instead.
    designs:
      - label: a quarter of a core
      - label: allow a whole core
        variant: whole-core
        should: help
        why: The exports now fit into the limit, so the kernel rarely stops the process.

try:
  - run: ddsctl traffic set exports --rate 4
    about: CPU-heavy exports push app to its CPU limit
  - label: list the processes
    run: curl -sS http://127.0.0.1:20230/topz.txt | cut -c 1-74
    about: what the sidecar sees, busiest first
  - label: kill the sidecar
    run: ddsctl fault inject kill topz
    about: does the application notice?
  - label: kill the application
    run: ddsctl fault inject kill app
    about: it is process 1 of the shared PID namespace

variants:
  no-sidecar:
    about: the application runs without topz
    compose: compose.no-sidecar.yaml
    workloads: [*visitors, *jobs, *letters, *cached, *exports]
  separate:
    about: topz runs in a PID namespace of its own
    compose: compose.separate.yaml
  whole-core:
    about: app may use a whole core instead of a quarter
    compose: compose.whole-core.yaml

outcome:
  figures:
    - name: p99 of visits
      value: "p99{workload=visitors}"
      unit: s
      bad_if: "> 30ms"
      bad: "the slowest visits take {value}"

views:
  - name: processes
    title: CPU by process, as topz sees it
    widget: levels
    unit: "%"
    of: 1
    series:
      - {value: "stat:topz_cpu_cores{process!=fetch}", row: "{process}"}
    note: averages over five seconds; 100 % is one core
  - name: waiting
    title: CPU of app, and median latency
    widget: levels
    draw: history
    window: 30s
    unit: s
    series:
      - {value: "stat:topz_cpu_cores{process=app}", row: CPU of app, part: cpu, unit: "%", limit: 0.25}
      - {value: "p50{workload=visitors}", row: visitors of app, part: wait}
      - {value: "p50{workload=jobs}", row: jobs of the workers, part: wait}
    note: visits share app's CPU limit with its exports, but not with the workers

lesson:
  - show: The sidecar
    needs:
      # topz reads the list once a second.
      - wait: 2s
    claims:
      - {text: topz sees the processes of three other containers, prints: "(?s)--name app .*--name worker-a .*--name worker-b "}
      - {text: CPU that topz itself uses, expect: "cpu{node=topz} < 0.1"}
  - exercise: which-one
    needs_terminal: true
    conclusion: That is the PID of worker-b. topz finds it from another container, because it shares the PID namespace.
    question: Which process of the application uses the most CPU?
    quantity: PID of the busiest process
    view: processes
    moment:
      when: ["stat:topz_cpu_cores{process=worker-b} > 0.1", "stat:topz_cpu_cores{process=worker-a} < 0.05"]
      mark: worker-b
      main: true
      text: topz sees the processes of the other containers, and one of the two workers is much busier than the other.
  - exercise: the-limit
    question: How much CPU does a busy container use with the limit cpus 0.25?
    quantity: CPU usage of app
    baseline: one full core
    given: 100
    view: processes
    moment:
      when: ["stat:topz_cpu_cores{process=app} > 0.2", "stat:topz_cpu_cores{process=app} < 0.3"]
      window: 2s
      mark: app
      text: The application is always busy, but its CPU limit gives it only a fraction of a core.
  - show: Who waits?
    view: waiting
    window: 4s
    claims:
      - {text: visitor requests that take more than 30 ms, expect: "slower{workload=visitors,than=30ms} > 18%"}
      - {text: jobs that take more than 30 ms, expect: "slower{workload=jobs,than=30ms} < 30%"}
  - exercise: apart
    question: What would topz show without the application's PID namespace?
    answered_by: A namespace of its own
  - show: A namespace of its own
    experiment: introspection
    conclusion: In a PID namespace of its own, topz sees only itself. As a sidecar, it sees the application's processes.
    code: Joining a PID namespace
    view: processes
    nodes: [cache, topz]
    claims:
      - {text: "the cache sees only Redis, as process 1", prints: '(?m)^/proc/1/comm:redis-server\s*\z'}
  - exercise: see-the-cache
    view: processes
    moment:
      when: ["stat:topz_cpu_cores{process=redis-server} >= 0"]
      window: 2s
      mark: redis-server
      text: The cache now shares the namespace, so topz sees its process too.

answers: answers.yaml
exercises:
  - id: which-one
    title: Find the busy process
    points: 2
    text: |
      One of the application's processes uses more CPU than all the others together. Find it with topz:

          curl --silent http://127.0.0.1:20230/topz.txt

      What is its process ID (PID)?
    predict:
      number:
        unit: ""
        min: 1
        max: 4194304
        measure:
          settle: 2s
          command: {node: topz, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/topz.txt"], match: '(?m)^\s*(\d+)\s', number: {min: 1}}
        tolerance: {absolute: 0.4}
    hints:
      - text: The column `CPU` shows usage over the last five seconds.
      - text: The busiest process is on the first line. Its PID is in the first column.
        cost: 1

  - id: the-limit
    title: A CPU-bound process
    points: 3
    text: |
      A client requests exports from `app` nonstop, and each export computes as fast as it can. The container has a *CPU limit*, `cpus: 0.25`. How
      much CPU does topz show for `app`, as a percentage of one core?
    predict:
      number:
        unit: "%"
        min: 0
        max: 200
        measure:
          steps:
            - traffic: {workload: exports, rate: 4}
          settle: 8s
          command: {node: topz, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/topz.txt"], match: '(?m)^\s*\d+\s+\d+\s+([\d.]+)%.*--name app ', number: {min: 0}}
        tolerance: {absolute: 11}
    hints:
      - text: topz shows the CPU time that the kernel counted for the process. Can a process get more than its container? Look for `cpus` in `compose.yaml`.
      - text: Run `ddsctl traffic set topz exports --rate 4`, wait about ten seconds, and look at the page. `--rate 0.25` restores the old rate.
        cost: 1

  - id: apart
    title: Without the shared namespace
    text: |
      The line `pid: service:app` puts topz into the application's PID namespace. Suppose that you remove it. What would its page show?
    predict:
      choices:
        - {key: a, text: "the same, because all containers run on one kernel with one list of processes"}
        - {key: b, text: "only topz itself, as process 1"}
        - {key: c, text: "the application's processes, but not their CPU and memory"}
        - {key: d, text: "an error, because it may not read other containers' processes"}
    hints:
      - text: A program like this reads `/proc`. Which processes does its own `/proc` list?

  - id: see-the-cache
    title: Show the cache too
    points: 2
    needs: [apart]
    text: |
      Redis is the application's cache, but the page does not show it. Make topz also show the Redis process of the service `cache`. It must keep
      showing the current processes, and none of the host's.

      1. Make a copy of the lab: `ddsctl lab init topz ./my-topz`
      2. Change `my-topz/compose.yaml`.
      3. Apply the change: `ddsctl lab apply ./my-topz`
    edit:
      files: [compose.yaml]
      settings: [services.*.pid, services.*.depends_on, services.*.network*, services.*.user, services.*.init]
      all: true
      checks:
        - text: topz shows Redis
          command: {node: topz, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/topz.txt"], match: redis-server}
          within: 5s
        - text: topz still shows the application and both workers
          command: {node: topz, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/topz.txt"], match: '(?s)(--name (app|worker-a|worker-b) .*){3}'}
          within: 5s
        - text: the process that topz shows is the Redis of the service cache
          figure: topz processes that the cache can see
          command: {node: cache, run: [sh, -c, "grep -lszx 'top[z]' /proc/[0-9]*/cmdline | wc -l"], number: {min: 1}}
        - text: no container sees the processes of the host
          file: {path: compose.yaml, match: '^[^#]*\bpid\W+host\b', absent: true}
        - text: Redis still answers
          command: {node: cache, run: [redis-cli, ping], match: PONG}
    hints:
      - text: Which setting do the workers have that the cache does not?
      - text: "Add `pid: service:app` to the service `cache`."
        cost: 1

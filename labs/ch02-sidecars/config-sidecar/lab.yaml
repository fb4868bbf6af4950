version: 1
title: Dynamic configuration with a sidecar
chapter: 2
pattern: sidecar
section: Dynamic Configuration with Sidecars
terms: [sidecar, configuration, dynamic configuration, watch, source of truth, reconciliation, PID namespace, etcd]
summary: A sidecar syncs an application's configuration file with etcd. Measure how fast a change arrives, and kill each part in turn.
cluster: In a cluster, process 1 belongs to the Pod, so the sidecar survives the application; answer the exercises as for Docker.

services:
  etcd: {kind: etcd, role: configuration store}
  app:
    kind: web
    role: application
    machine: app
    ready:
      # Ready only when it has a configuration.
      - http: {port: 8080, path: /config, body: "color"}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  config-manager:
    kind: config-manager
    role: sidecar
    machine: app
    # It has no port. It logs this line when sidecar.py has loaded and calls serve.
    ready: [{log: "^following the key "}]

links:
  - {from: host, to: app, port: 8080, label: your browser}
  - {from: client, to: app, port: 8080, label: visitors}
  - {from: config-manager, to: etcd, port: 2379, label: configuration changes, pull: true}
  - {from: client, to: etcd, port: 2379, label: configuration of other services}

routes:
  - {to: etcd, operation: POST /v3/watch, waits: true}

workloads:
  - name: visitors
    target: http://app:8080/config
    arrival: {process: poisson, rate: 100}
    connections: 16
    timeout: 2s
  # Other services change their configuration from time to time, too.
  - name: others
    target: etcd://etcd:2379
    arrival: {process: constant, rate: 5}
    connections: 2
    timeout: 2s
    keys: {count: 20, prefix: "other/config-"}
    mix: [{operation: write}]

urls:
  - {service: app, port: 8080, scheme: http, path: /config, label: the application's current configuration}

experiments:
  - name: changes
    label: change the settings
    about: three changes are written to etcd; how many of them does the application serve?
    condition: The application reads its file only when it starts, or is told to.
    view: colors
    needs: &unchanged
      - run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue\nrevision: 0"]}
      - run: {node: etcd, run: [/ddsctl, node, fetch, --method, POST, "http://app:8080/reload"], match: "revision: 0"}
        within: 10s
    steps:
      - &first {run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue\nrevision: 1"]}}
      - &second {run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue\nrevision: 2"]}}
      - &third {run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue\nrevision: 3"]}}
    window: 5s
    figure: changes that reach visitors, of 3
    command: &served {node: etcd, run: [/ddsctl, node, fetch, "http://app:8080/config"], match: 'revision: (\d+)'}
    better: higher
    noise: 0.5
    price_in_words: Each instance needs its own sidecar, which keeps a watch open on etcd.
    designs:
      - {label: no sidecar, variant: no-sidecar}
      - label: add the sidecar
        should: help
        why: The sidecar writes each change to the file, and tells the application to read it.
      - label: only update the file
        variant: file-only
        should: not-help
        why: The file is up to date, but nothing tells the application to read it again.
  - name: dead-application
    label: kill the application
    about: only it is started again, and then three changes are written to etcd
    condition: Only the application is started again. Nothing restarts a dead sidecar.
    view: colors
    needs: *unchanged
    steps:
      - inject: [kill, app]
      - wait: 6s # much longer than the second by which the visitors' reconnection varies
      - inject: [restart, app] # like `docker start`; healing would start the sidecar too
      - *first
      - *second
      - *third
    window: 13s # the sidecar also compares its file with etcd every five seconds
    figure: later changes delivered, of 3
    command: *served
    better: higher
    noise: 0.5
    price_in_words: The application must offer a URL that reloads its settings, and protect it.
    designs:
      - label: reload by signal
      - label: reload over HTTP
        variant: reload
        should: help
        why: The sidecar needs no shared PID namespace, so it outlives the application, and keeps delivering changes.

try:
  - label: set the color to red
    run: 'ddsctl lab exec etcd /ddsctl node etcd-client put app/config "color: red"'
    about: change the configuration in etcd
  - label: ask the application
    run: curl -sS http://127.0.0.1:20210/config
    about: the configuration that it has loaded
  - label: kill etcd
    run: ddsctl fault inject kill etcd
    about: do visitors depend on the configuration store?

variants:
  no-sidecar:
    about: there is no sidecar, and the application's file is fixed when it is deployed
    compose: compose.no-sidecar.yaml
  file-only:
    about: the sidecar writes the file, but does not notify the application
    compose: compose.file-only.yaml
  reload:
    about: the sidecar notifies the application over HTTP, and shares only the file with it
    compose: compose.reload.yaml

views:
  - name: colors
    title: configuration in etcd and in the application
    widget: lanes
    window: 30s
    command: {node: etcd, run: [/ddsctl, node, etcd-client, get, app/config, --metric], every: 1s}
    series:
      - {value: "stat:etcd_value", row: etcd, part: "{line}"}
      - {value: "state{node=config-manager, state=ready|running}", row: config-manager, part: runs}
      - {value: "stat:config_loaded", row: app, part: "{line}"}
      - {value: "succeeded{workload=visitors} > 0", row: visitors, part: served}
      - {value: "failures{workload=visitors} > 0", row: visitors, part: get errors}
    tones: {runs: idle, served: idle, get errors: bad}
    note: app is read every 2 s

lesson:
  - show: Both ends
    window: 2s
    needs: &blue
      - run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue"]}
      - run: {node: etcd, run: [/ddsctl, node, fetch, --until, blue, "http://app:8080/config"], timeout: 15s}
    claims:
      - {text: etcd and the application have the same color, prints: "(?s)color: blue.*color: blue"}
      - {text: visitor requests that fail, expect: "errors{workload=visitors} < 1%"}
  - exercise: change-it
    view: colors
  - exercise: how-fast
    question: The sidecar polls etcd and watches the key. How soon is a change served?
    quantity: time until the new value is served
    baseline: polling interval
    given: 5000
    conclusion: The watch reports the change at once, so the sidecar does not wait for its next poll.
  - exercise: store-dies
    question: etcd, the source of the configuration, dies. How many requests fail?
    quantity: failed requests
    baseline: before etcd died
    view: colors
    moment:
      when: ["state{node=etcd, state=down} == 1", "succeeded{workload=visitors} > 0", "failures{workload=visitors} == 0"]
      window: 4s
      mark: visitors
      text: etcd is dead, and the application keeps serving with its last known configuration.
  - show: The sidecar misses a change
    experiment: changes
    conclusion: A change reaches visitors only if a sidecar writes the file and notifies the application.
    code: Watch and reconcile
    view: colors
    needs: *blue
    claims:
      - {text: "without the sidecar, the application returns the old color", prints: "color: blue"}
      - {text: "with the sidecar, it catches up", prints: "(?s)color: blue.*color: yellow"}
    moment:
      after: ["stat:etcd_value{line=*yellow} > 0"]
      when: ["stat:config_loaded{line=*yellow} > 0", "faults == 0"]
      window: 2s
      mark: app
      text: etcd got the new color while the sidecar was dead. The application has it only now that the sidecar is back.
  - exercise: app-dies
    question: The application is process 1 of a PID namespace that its sidecar shares. It is killed. What happens to the sidecar?
    answered_by: The application dies
  - show: The application dies
    view: colors
    nodes: [app, config-manager]
    window: 2s
    claims:
      - {text: sidecars that are down, expect: "nodes_down{node=config-manager} == 1"}
    moment:
      when: ["state{node=app, state=down} == 1", "state{node=config-manager, state=ready|running} == 0"]
      mark: config-manager
      main: true
      text: Only the application was killed, but its sidecar, config-manager, died with it.
  - exercise: without-signals
    fixes: The application dies
    problem: The sidecar shares the application's processes so that it can signal it. When the application is killed, the sidecar dies too, and later changes never arrive.
    experiment: dead-application
    conclusion: A sidecar that shares no processes with the application survives its death, so later changes still reach visitors.
    code: Notifying the application over HTTP
    view: colors
    moment:
      when: ["state{node=app, state=down} == 1", "state{node=config-manager, state=ready|running} == 1"]
      window: 1s
      text: The application is killed again, and this time its sidecar keeps running.
  - show: Change the sidecar
    view: colors
    needs: *blue
    claims:
      - {text: the application serves the misspelled color, prints: "color: bleu"}
    quantity: a typo in the configuration
    readings:
      - {label: visitors get, match: "color: bleu"}
    conclusion: The sidecar delivers a mistake as fast as any other change, unless it validates the value first.

answers: answers.yaml
exercises:
  - id: change-it
    title: Change the configuration
    text: |
      Make the application respond with `color: green`, in a way that the sidecar does not undo. `etcdctl`, etcd's client, has the commands `get KEY`
      and `put KEY VALUE`. For example:

          ddsctl lab shell -- etcdctl get app/config
    do:
      all: true
      checks:
        - text: the application returns the new color
          command: {node: etcd, run: [/ddsctl, node, fetch, "http://app:8080/config"], match: '(?m)^\s*color:\s*green\b'}
          within: 3s
        - text: the key app/config in etcd has the new color
          command: {node: etcd, run: [/ddsctl, node, etcd-client, get, app/config], match: '(?m)^\s*color:\s*green\b'}
    hints:
      - text: Change only the key `app/config`. The sidecar does the rest. A value with a space needs quotes.
      - text: '`ddsctl lab shell -- etcdctl put app/config "color: green"`'
        cost: 1

  - id: how-fast
    title: How fast a change arrives
    points: 2
    text: |
      The sidecar compares its file with etcd every five seconds, and it also has a *watch* on the key: an open stream on which etcd reports changes.
      After a change, it writes the file and signals the application, which reads the file again.

      You change the key. How many milliseconds pass until the application responds with the new value?
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          settle: 1s
          command:
            node: etcd
            run: [/ddsctl, node, config-manager, lag, --page, "http://app:8080/config"]
            timeout: 20s
            match: '(\d+) ms'
            number: {min: 0}
        tolerance: {absolute: 400}
    hints:
      - text: With a watch, etcd reports a change over an open connection. Does the sidecar have to wait for its next comparison?
      - text: "`ddsctl lab exec etcd /ddsctl node config-manager lag --page http://app:8080/config` measures it."
        cost: 1

  - id: store-dies
    title: The store dies
    points: 2
    text: |
      The application reads its configuration from a local file, which a sidecar syncs with etcd. etcd dies and stays down. What percentage of
      requests to the application fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, etcd]
          settle: 1s
          window: 4s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 4}
    hints:
      - text: What does the application need to answer a request, and where does it find it?
      - text: "Try it: `ddsctl fault inject kill etcd --for 20s` and `ddsctl traffic show`"
        cost: 1

  - id: app-dies
    title: The application's process dies
    text: |
      The sidecar runs in its own container, with its own files and limits. To send signals, it shares the application's *PID namespace*, or process
      list (`pid: service:app`). The application, which is process 1 of that namespace, is killed. What happens to the sidecar?
    predict:
      choices:
        - {key: a, text: "it keeps running, and signals the application once that is back"}
        - {key: b, text: it is killed too}
        - {key: c, text: "it keeps running, and restarts the application"}
        - {key: d, text: "it notices that there is no process to signal, and exits"}
    hints:
      - text: The application is process 1 of that namespace, like `init` on a Linux machine. Can a namespace exist without it?
      - text: "Try it: `ddsctl fault inject kill app --for 5s`, then `ddsctl lab status`. Afterwards, `ddsctl lab up config-sidecar` restarts whatever did not come back by itself."
        cost: 1

  - id: without-signals
    title: Reload without signals
    points: 3
    needs: [app-dies]
    text: |
      The application also reads its file again after a POST to `http://app:8080/reload`, and the sidecar has the flag `--reload URL` as an
      alternative to `--signal`. Use that, so that the sidecar shares only the file with the application and survives its death.
      Changes must still arrive within four seconds.

      1. Make a copy of the lab: `ddsctl lab init config-sidecar ./my-config-sidecar`
      2. Change the service `config-manager` in `my-config-sidecar/compose.yaml`.
      3. Apply the change: `ddsctl lab apply ./my-config-sidecar`
    edit:
      files: [compose.yaml]
      # With a health check or another image, something other than the sidecar could make the application read its file.
      settings:
        - services.config-manager.command
        - services.config-manager.entrypoint
        - services.config-manager.environment
        - services.config-manager.pid
        - services.config-manager.ipc
        - services.config-manager.init
        - services.config-manager.restart
        - services.config-manager.depends_on
      all: true
      checks:
        # In a cluster, the sidecar survives in any case, so the last check does not cover this one.
        - text: compose.yaml no longer shares a namespace, only the volume
          file: {path: compose.yaml, match: '^[^#]*\b(pid|ipc|network_mode)\W+(service|container|host)\b', absent: true}
        - text: the sidecar notifies the application, so a change still arrives within four seconds
          figure: time until the change arrives
          unit: ms
          command:
            node: etcd
            run: [/ddsctl, node, config-manager, lag, --page, "http://app:8080/config"]
            timeout: 20s
            match: '(\d+) ms'
            number: {max: 4000}
        - text: the sidecar survives the application's death
          figure: nodes of config-manager that are down
          steps:
            - inject: [kill, app]
            - wait: 1s
          expect: nodes_down{node=config-manager} == 0
          window: 2s
    hints:
      - text: You need two changes. One is in the `command`, and the other removes a line.
      - text: 'In the command, replace `--signal, HUP` with `--reload, "http://app:8080/reload"`, and remove `pid: service:app`.'
        cost: 1

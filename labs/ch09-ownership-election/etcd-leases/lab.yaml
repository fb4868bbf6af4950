version: 1
title: Leases and ownership in etcd
chapter: 9
pattern: ownership election
section: "Hands On: Implementing Leases in etcd"
terms: [lease, TTL, keep-alive, failover, network partition, split brain, clock drift, etcd]
summary: An owner keeps a resource for as long as it can renew its lease. You cut it off from etcd, measure the failover, choose a TTL, and see what happens if an owner ignores its clock.

services:
  etcd: {kind: etcd, role: lock service}
  vault: &own
    kind: vault
    role: resource
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /healthz}
  contender-1: &contender {<<: *own, kind: contender, role: contender}
  contender-2: *contender
  contender-3: *contender

links:
  - {from: host, to: vault, port: 8080, label: you}
  - {from: client, to: vault, port: 8080, label: status requests}
  - {from: contender-1, to: etcd, port: 2379, label: lock}
  - {from: contender-2, to: etcd, port: 2379, label: lock}
  - {from: contender-3, to: etcd, port: 2379, label: lock}
  - {from: contender-1, to: vault, port: 8080, label: uses}
  - {from: contender-2, to: vault, port: 8080, label: uses}
  - {from: contender-3, to: vault, port: 8080, label: uses}

workloads:
  # Asks for the vault's status, to see whether the vault itself responds.
  - name: onlookers
    target: http://vault:8080/owners
    arrival: {process: poisson, rate: 10}
    connections: 2
    timeout: 2s

urls:
  - {service: vault, port: 8080, scheme: http, path: /owners.txt, label: its owners so far}

experiments:
  - name: split-brain
    label: cut off the owner
    about: contender-1 cannot renew its lease, but can still reach the vault
    condition: Both designs use a lease of 3 s. The owner can still reach the vault.
    view: owners
    needs:
      - &take {run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}}
      - until: stat:contender_holds == 1
      - run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}
    steps:
      - inject: [cut, "contender-1<->etcd"]
    window: 7s
    figure: uses by a stale owner
    value: increase(stat:vault_stale{node=vault})
    price:
      figure: useful work in outages
      value: stat:vault_uses_total_per_second{node=vault}
      unit: /s
      better: higher
      noise: 1.5 # an owner works at fixed intervals
      steps: # first the owner dies, and then etcd
        - heal: true
        - *take
        - inject: [kill, contender-1]
        - wait: 5s
        - inject: [kill, etcd]
      window: 15s
      worth: Both wait for a dead owner's lease. But with a clock, work also stops while etcd is down. Worth it if two owners are worse than none.
    designs:
      - {label: no clock, variant: trusting}
      - label: watch the clock
        should: help
        costs: more
        why: The owner stops 2.5 s after its last renewal, before its lease expires.

try:
  - run: ddsctl fault inject cut "$(ddsctl lab exec etcd /ddsctl node etcd-client get locks/vault/owner --print-value-only)<->etcd" --for 12s
    about: for 12 s, it cannot renew its lease, but can still reach the vault
  - label: kill the owner
    run: ddsctl fault inject kill "$(ddsctl lab exec etcd /ddsctl node etcd-client get locks/vault/owner --print-value-only)" --for 12s
    about: the next owner has to wait until the lease expires
  - label: list the last owners
    run: curl -s http://127.0.0.1:20921/owners.txt | grep -E '^(NAME|contender)' | { read -r header; echo "$header"; tail -n 3; }
    about: GAP_MS is how long the vault was unused before each owner
  - label: kill etcd
    run: ddsctl fault inject kill etcd
    about: the contenders and the vault stay healthy

variants:
  trusting:
    about: an owner ignores its clock, and stops only when etcd tells it to
    compose: compose.trusting.yaml

views:
  - name: owners
    title: lease holder and vault access
    widget: lanes
    window: 20s
    series:
      - {value: "stat:contender_holds > 0", row: "{node}", part: owner}
      - {value: "stat:contender_holds == 0", row: "{node}", part: waiting}
      - {value: "stat:contender_lease_left == 0", row: the lease, part: expired}
      - {value: "stat:contender_lease_left < 0.5", row: the lease, part: "< half left"}
      - {value: "stat:contender_lease_left >= 0.5", row: the lease, part: "> half left"}
      # Always 0. It keeps the row measured while there is no owner.
      - {value: "stat:contender_holds < 0", row: the lease, part: "> half left"}
      # A single late use must last long enough to be seen.
      - {value: "stat:vault_last_use_seconds{outcome=stale} < 2", row: vault, part: stale owner}
      - {value: "stat:vault_last_use_seconds{outcome=current} < 0.3", row: vault, part: "{owner}"}
      - {value: "stat:vault_last_use_seconds{outcome=current} >= 0.3", row: vault, part: unused}
    tones: {owner: good, waiting: idle, stale owner: bad, unused: idle, "> half left": cyan, "< half left": warn, expired: bad}
    exclusive: owner
    note: a short gap may be missed
  - name: gap
    title: time without an owner
    widget: levels
    unit: ms
    of: 3000
    series:
      - {value: "stat:vault_gap_ms", row: vault, part: gap}
    tones: {gap: warn}
    note: a full row is one TTL

lesson:
  - show: An owner that renews
    view: owners
    claims:
      - {text: the vault's latest user is contender-1, prints: '\ncontender-1 [^\n]*$'}
      - {text: contenders that believe they own the vault, expect: "max(stat:contender_holds) == 1"}
      - {text: uses of the vault by contender-1, expect: "rate{from=contender-1,to=vault} > 7/s", and: "rate{from=contender-1,to=vault} < 13/s"}
      - text: its renewals per second
        expect: "avg(stat:contender_renewals_total_per_second{node=contender-1}) > 0.6"
        and: "avg(stat:contender_renewals_total_per_second{node=contender-1}) < 1.4"
  - exercise: cut-off
    question: The owner of a lease is cut off from etcd. For how long is the vault unused?
    quantity: time in which nobody uses the vault
    baseline: lease duration
    given: 3000
    code: etcd's side of the lease
    view: gap
    moment:
      after: ["stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds{node=contender-1} == 0", "stat:vault_gap_ms > 0"]
      window: 1s
      mark: vault
      text: The owner keeps working for most of its lease. The vault is unused only from when it gives up until etcd notices the expiry.
  - exercise: without-a-clock
    view: owners
    moment:
      when: ["stat:contender_holds == 2", "stat:vault_last_use_seconds{outcome=stale} < 2"]
      mark: vault
      text: "Split brain: the partitioned owner ignores its clock, and keeps using the vault after another contender has the lease."
  - exercise: etcd-away
    answered_by: none
  - show: Without etcd
    experiment: split-brain
    conclusion: An owner that watches its clock never overlaps with the next one. In return, no work gets done without etcd.
    view: owners
    needs:
      - &own {run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}}
      - &reset {run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}}
      - wait: 5s # until the view has shown the new owner
    claims:
      - {text: the owner gave up by its own clock, prints: no renewal was answered}
      - {text: contenders that believe they own the vault, expect: "max(stat:contender_holds) == 0"}
      - {text: uses of the vault per second, expect: "last(stat:vault_uses_total_per_second{node=vault}) == 0"}
    window: 2s
    moment:
      before: ["stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds == 0", "state{node=etcd, state=down} == 1"]
      mark: vault
      main: true
      text: Without etcd, the owner has given up, and nobody else can take over.
  - exercise: longer-lease
    quantity: longest outage that the owner survives
    baseline: a lease of 3 s
    given: 1500
    result: {check: 3, label: a lease of 8 s, unit: ms}
    conclusion: The longer lease outlasts an outage of three seconds. The price is a slower takeover when the owner really dies.
    code: The owner's side of the lease
    view: owners
    moment:
      before: ["stat:contender_holds{node=contender-1} == 1"]
      after: ["faults{kind=cut} > 0"]
      when: ["faults == 0", "stat:contender_holds{node=contender-1} == 1"]
      window: 2s
      mark: vault
      text: The outage is over, and the vault has the same owner as before.

answers: answers.yaml
exercises:
  - id: cut-off
    title: The owner is cut off
    points: 2
    text: |
      `contender-1` owns the vault. Then a *network partition* cuts it off from etcd: both keep running, but no message gets through. It can
      still reach the vault. Its lease expires 3 s after its last renewal. The contender itself gives up 2.5 s after it sent that renewal.
      For how many milliseconds does nobody use the vault?

      The check cuts the link and asks the vault.
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          steps:
            - *own
            - *reset
            - &used {run: {node: vault, run: [/ddsctl, node, fetch, --until, contender-1, "http://127.0.0.1:8080/owners"], timeout: 15s}}
            - inject: [cut, "contender-1<->etcd"]
          settle: 1s
          command: &gap
            node: vault
            run: [/ddsctl, node, fetch, --until, "(?m)^vault_gap_ms [1-9]", --timeout, 12s, "http://127.0.0.1:8080/metrics"]
            timeout: 20s
            match: '(?m)^vault_gap_ms (\S+)$'
            number: {min: 0}
        tolerance: {relative: 0.85}
    hints:
      - text: The owner uses the vault until it gives up. Who may use it next, and from when on?
      - text: There is half a second between giving up and the expiry of the lease. etcd then needs up to half a second to notice that the lease has expired.
        cost: 1

  - id: etcd-away
    title: The lock service is down
    text: |
      etcd is killed, and comes back after a minute with its keys and leases. An owner gives up after 2.5 s without a renewal, and only a
      running etcd counts down a lease's 3 s. The owner and the vault are fine, and can talk to each other. What happens?
    predict:
      choices:
        - {key: a, text: "the owner continues: nobody else can become the owner in the meantime"}
        - {key: b, text: "nobody uses the vault, even for a few seconds after etcd is back"}
        - {key: c, text: another contender takes over after three seconds}
        - {key: d, text: "nobody uses the vault, but it has an owner as soon as etcd is back"}
    hints:
      - text: Can the owner tell whether etcd is dead or just unreachable from here?
      - text: "Try it: `ddsctl fault inject kill etcd --for 15s`, and look at the contenders' logs."
        cost: 1

  - id: without-a-clock
    title: An owner without a clock
    points: 2
    needs: [cut-off]
    variant: trusting
    text: |
      In the variant `trusting` (`ddsctl lab up etcd-leases --variant trusting`), an owner believes that it owns the vault until it is told
      otherwise. Make two contenders believe that they own the vault, and keep using it at the same time. This is called *split brain*. Use
      a network fault: one is enough. Leave it in place for the check.

      `ddsctl fault inject --help` lists the kinds of faults. `curl -s http://127.0.0.1:20921/owners.txt` shows the current owner in its
      last line.
    do:
      all: true
      checks:
        - text: the vault has accepted two owners at the same time
          history: {model: lock, verdict: fails, counts: {overlaps: {min: 1}}, command: &kept {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/history"]}}
          within: 6s
        - text: the old owner keeps using the vault
          expect: increase(stat:vault_stale{node=vault}) >= 1
          window: 2s
          within: 4s
        - text: two contenders still believe that they own it
          expect: last(stat:contender_holds) >= 2
          window: 2s
          within: 4s
        # An owner renews its lease once per second, or less often on a busy machine.
        - text: only one of them can still renew its lease
          expect: avg(stat:contender_renewals_total_per_second) < 1.25
          window: 6s
    hints:
      - text: What would tell the owner that it has lost the vault? Prevent that message.
      - text: Run `ddsctl lab exec vault /ddsctl node contender take contender-1`, and then `ddsctl fault inject cut 'contender-1<->etcd'`.
        cost: 1

  - id: longer-lease
    title: A lease that survives an outage
    points: 3
    needs: [cut-off]
    text: |
      Now and then, the network between the contenders and etcd fails for three seconds. Each time, the vault changes its owner, which is
      expensive. Choose a lease that survives such an outage, whenever it starts. The owner renews it after a third of its TTL.

      Make a copy of the lab (`ddsctl lab init etcd-leases ./my-etcd-leases`), change only `--ttl` and `--give-up` in its `compose.yaml`, and apply
      it (`ddsctl lab apply ./my-etcd-leases`).
    edit:
      all: true
      files: [compose.yaml]
      settings: [services.*.command.--ttl, services.*.command.--give-up]
      checks:
        - text: each contender gives up at least 500 ms early, in case its clock is slow or its last use is late
          steps:
            - run: &margin {node: contender-1, run: &status [/ddsctl, node, fetch, "http://127.0.0.1:8080/status"], match: '"margin_ms":(\d+)', number: {min: 500}}
            - run: {<<: *margin, node: contender-2}
          command: {<<: *margin, node: contender-3}
        - text: the contenders choose when to renew, which is after a third of the lease
          file: {path: compose.yaml, match: '^[^#]*--renew\b', absent: true}
        # The faults below hit only one owner, and cannot choose the worst moment.
        - text: each contender also outlasts an outage of 3000 ms that starts just before a renewal
          steps:
            - run: &outage {node: contender-1, run: *status, match: '"outage_ms":(\d+)', number: {min: 3001}}
            - run: {<<: *outage, node: contender-2}
          command: {<<: *outage, node: contender-3}
        - text: each lease is shorter than 10000 ms, in case its owner dies just after a renewal
          steps:
            - run: &lease {node: contender-1, run: *status, match: '"lease_ms":(\d+)', number: {max: 9999}}
            - run: {<<: *lease, node: contender-2}
          command: {<<: *lease, node: contender-3}
        - text: an outage of three seconds changes nothing, and there is only one owner
          steps:
            - *own
            - *reset
            - wait: 5s # until the view has shown the new owner
            - inject: [cut, "contender-1<->etcd"]
            - wait: 3s
            - heal: true
            - wait: 5s
          history: {model: lock, counts: {holders: {min: 1, max: 1}}, command: *kept}
          weight: 2
        - text: if the owner dies, the next one takes over within ten seconds
          steps:
            - *own
            - *reset
            - *used
            - inject: [kill, contender-1]
          command: {<<: *gap, number: {min: 100, max: 10000}}
        - text: if the owner is cut off for good, it stops before the next one begins
          steps:
            - *own
            - *reset
            - *used
            - inject: [cut, "contender-1<->etcd"]
            - run: {node: vault, run: [/ddsctl, node, fetch, --until, "contender-[23]", --timeout, 60s, "http://127.0.0.1:8080/owners"], timeout: 65s}
            - wait: 500ms
          history: {model: lock, counts: {holders: {min: 2}}, command: *kept}
    hints:
      - text: When the outage starts, the last renewal can be as old as a third of the TTL. When it ends, the owner needs a moment to get through again.
      - text: Use `--ttl, 8s, --give-up, 7s`.
        cost: 2

version: 1
title: Leases and ownership in etcd
chapter: 9
pattern: ownership election
section: "Hands On: Implementing Leases in etcd"
terms: [lease, TTL, keep-alive, failover, network partition, split brain, clock drift, etcd]
summary: An owner keeps a resource for as long as it can renew its lease. You cut the owner off from etcd, measure the failover, make the owner stop before its lease ends, and choose a TTL.

cluster: A cluster has no `ddsctl lab shell`, so skip the commands that use it.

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
    total: increase(stat:vault_accepted{node=vault})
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
      - label: no clock
      - label: watch the clock
        variant: careful
        should: help
        costs: more
        why: The owner stops 2.5 s after its last renewal, before its lease expires.

try:
  - run: ddsctl fault inject cut "$(ddsctl lab shell -- etcdctl get locks/vault/owner --print-value-only)<->etcd" --for 12s
    about: for 12 s, it cannot renew its lease, but can still reach the vault
  - label: kill the owner
    run: ddsctl fault inject kill "$(ddsctl lab shell -- etcdctl get locks/vault/owner --print-value-only)" --for 12s
    about: the next owner has to wait until the lease expires
  - label: list the last owners
    run: curl -s http://127.0.0.1:20921/owners.txt | grep -E '^(NAME|contender)' | { read -r header; echo "$header"; tail -n 3; }
    about: GAP_MS is how long the vault was unused before each owner
  - label: kill etcd
    run: ddsctl fault inject kill etcd
    about: the contenders and the vault stay healthy

variants:
  careful:
    about: an owner stops by its own clock, half a second before its lease ends
    files: {owner.py: owner_careful.py}

outcome:
  figures:
    - name: stale writes
      value: "increase(stat:vault_stale{node=vault})"
      unit: writes
      bad_if: "> 0"
      bad: "{value} {write|writes} by a stale owner"
    - name: owners
      value: stat:contender_holds > 0
      unit: owners
      bad_if: "!= 1"
      bad: "{value} {node owns|nodes own} the lease"
      good: one node owns the lease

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
    code: The owner's loop
    view: owners
    claims:
      - {text: the vault's latest user is contender-1, prints: '\ncontender-1 [^\n]*$'}
      - {text: contenders that believe they own the vault, expect: "max(stat:contender_holds) == 1"}
      - {text: uses of the vault by contender-1, expect: "rate{from=contender-1,to=vault} > 7/s", and: "rate{from=contender-1,to=vault} < 13/s"}
      - text: its renewals per second
        expect: "avg(stat:contender_renewals_total_per_second{node=contender-1}) > 0.6"
        and: "avg(stat:contender_renewals_total_per_second{node=contender-1}) < 1.4"
  - show: Owners without a clock
    view: owners
    needs:
      - &own {run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}}
      - &reset {run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}}
      - wait: 4500ms # the picture of the moment begins 3 s before the fault, and must show the owner
    claims:
      - {text: the old owner has used the vault after the new one began, prints: '(?m)^stale +[1-9]'}
      - {text: contenders that believe they own the vault, expect: "last(stat:contender_holds) == 2"}
    window: 1s
    moment:
      before: ["stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds == 2", "stat:vault_last_use_seconds{outcome=stale} < 2"]
      window: 1s
      mark: vault
      main: true
      text: "Split brain: the partitioned owner ignores its clock, and keeps using the vault after another contender has the lease."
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
  - exercise: etcd-away
    question: etcd is killed, and comes back later. Who uses the vault meanwhile, and afterwards?
    answered_by: Without etcd
  - show: Without etcd
    variant: careful
    view: owners
    needs:
      - *own
      - *reset
      - wait: 4500ms # the picture of the moment begins 3 s before the fault, and must show the owner
    claims:
      - {text: the owner gave up by its own clock, prints: 'no renewal was answered in time\s+does not own the lock any more\s+etcd does not respond'}
      - {text: etcd came back with the old lock, prints: 'the lock still belongs to contender-1'}
      - {text: that lock kept the others waiting for seconds, prints: 'that lock ended ([2-9]|\d\d)\.\d s after'}
    quantity: how long the old lock outlives etcd's return
    readings:
      - {label: lease duration, given: 3, unit: s}
      - {label: vault still unused, match: 'that lock ended (\S+) s after', unit: s}
    conclusion: The owner has given up, but etcd comes back with its lease, and restarts the TTL. Nobody can take over until that has expired.
    conclusion_if: [vault still unused >= lease duration]
    moment:
      before: ["stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds == 0", "state{node=etcd, state=down} == 1"]
      window: 1s
      mark: vault
      text: Without etcd, the owner has given up, and nobody else can take over.
  - exercise: without-a-clock
    fixes: Owners without a clock
    problem: An owner that is cut off from etcd never hears that its lease has expired, so it keeps using the vault.
    experiment: split-brain
    conclusion: An owner that watches its clock stops before the next one begins. In return, no work gets done without etcd.
    code: The owner's side of the lease
    view: owners
    moment:
      after: ["faults{kind=cut} > 0", "stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds{node=contender-1} == 0", "stat:contender_holds == 1"]
      window: 1s
      mark: vault
      text: The owner that is cut off has stopped by itself, and only the next one uses the vault.
  - exercise: longer-lease
    quantity: longest outage that the owner survives
    baseline: a lease of 3 s
    given: 1100
    result: {check: 3, label: a lease of 8 s, unit: ms}
    conclusion: The longer lease outlasts an outage of three seconds. The price is a slower takeover when the owner really dies.
    conclusion_if: [measured > 3000]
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
    variant: careful
    text: |
      In the variant `careful`, an owner watches its own clock. `contender-1` owns the vault. Then a network partition cuts it off from etcd,
      but it can still reach the vault. Its lease expires 3 s after its last renewal. The contender itself gives up 2.5 s after it sent that
      renewal. For how many milliseconds does nobody use the vault?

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
      etcd is killed, and comes back a while later with its keys and leases. An owner gives up after 2.5 s without a renewal, and only a
      running etcd counts down a lease's 3 s. The owner and the vault are fine, and can talk to each other. What happens?
    predict:
      choices:
        - {key: a, text: "the owner continues: nobody else can become the owner in the meantime"}
        - {key: b, text: "nobody uses the vault, even for a few seconds after etcd is back"}
        - {key: c, text: another contender takes over after three seconds}
        - {key: d, text: "nobody uses the vault, but it has an owner as soon as etcd is back"}
    hints:
      - text: Can the owner tell whether etcd is dead or just unreachable from here?
      - text: "Try it in the variant `careful`: `ddsctl fault inject kill etcd --for 15s`, and look at the contenders' logs."
        cost: 1

  - id: without-a-clock
    title: Stop before the lease ends
    points: 2
    needs: [cut-off]
    text: |
      The owner in `owner.py` stops only when etcd tells it to. Make a copy of the lab (`ddsctl lab init etcd-leases ./my-etcd-leases`), and
      change `own` so that it also returns by its own clock. Then apply the change (`ddsctl lab apply ./my-etcd-leases`).

      - The owner must not use the vault in the last 0.5 s of its lease.
      - It must keep working while more than 1 s is left, even if a renewal fails.

      etcd starts the TTL when it receives `grant` or `keep_alive`. Its responses can be slow, and the machine's time of day can jump.
    edit:
      files: [owner.py]
      all: true
      checks:
        - &stops
          text: the owner stops at least 0.5 s before its lease ends
          command: {node: contender-1, run: [python3, /app/check.py, stops], timeout: 30s}
          simulated: true
        - &works
          text: it renews after a third of the TTL, and works until the last second of its lease
          command: {node: contender-1, run: [python3, /app/check.py, works], timeout: 30s}
          simulated: true
        - text: a real owner that is cut off stops before the next one begins
          steps:
            - *own
            - *reset
            - *used
            - inject: [cut, "contender-1<->etcd"]
            - run: {node: vault, run: [/ddsctl, node, fetch, --until, "contender-[23]", --timeout, 15s, "http://127.0.0.1:8080/owners"], timeout: 20s}
            - wait: 2s # in which the old owner must stay away
          history: {model: lock, counts: {holders: {min: 2}}, command: &kept {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/history"]}}
    hints:
      - text: The owner cannot know when etcd received a request. What is the earliest moment at which that can have happened?
      - text: Read `time.monotonic()` before `grant`, and before each `keep_alive`. Keep that time only if the request succeeds. To assign a variable of `own` inside `renew`, declare it `nonlocal` there.
      - text: |
          Put `renewed = time.monotonic()` above `grant`. In `renew`, declare `nonlocal renewed`, put `sent = time.monotonic()` above `try`,
          and set `renewed = sent` if `keep_alive` returns True. Put this above `use_vault()`:

          ```python
          if time.monotonic() - renewed >= TTL - 0.5:
              return
          ```
        cost: 1

  - id: longer-lease
    title: A lease that survives an outage
    points: 3
    needs: [without-a-clock]
    text: |
      Now and then, the network between the contenders and etcd fails for three seconds. Each time, the vault changes its owner, which is
      expensive. Choose a lease that survives such an outage, whenever it starts. It must stay below 10 s, because the others have to wait
      that long if the owner dies. The owner must still renew after a third of the TTL, and stop in time.

      Change `TTL` in the `owner.py` of your copy, and apply the change (`ddsctl lab apply ./my-etcd-leases`).
    edit:
      files: [owner.py]
      all: true
      checks:
        - {<<: *stops, text: "the lease is shorter than 10 s, and the owner stops at least 0.5 s before it ends"}
        - *works
        # The fault below cannot choose the worst moment.
        - text: it outlasts an outage of 3 s that starts just before a renewal
          figure: tolerated outage
          unit: ms
          command: {node: contender-1, run: [python3, /app/check.py, outlasts], timeout: 30s, match: 'outage of (\d+) ms', number: {min: 3001}}
          simulated: true
        - text: a real outage of three seconds changes nothing, and there is only one owner
          steps:
            - *own
            - *reset
            - wait: 3s # until the view has shown the new owner
            - inject: [cut, "contender-1<->etcd"]
            - wait: 3s
            - heal: true
            - wait: 5s
          history: {model: lock, counts: {holders: {min: 1, max: 1}}, command: *kept}
    hints:
      - text: When the outage starts, the last renewal can be as old as a third of the TTL. When it ends, the owner can need another second to get through.
      - text: Use `TTL = 8`, and compute the moment at which the owner stops from `TTL`.
        cost: 2

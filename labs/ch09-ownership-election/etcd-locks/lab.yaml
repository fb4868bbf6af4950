version: 1
short_path: true
title: Distributed locks and fencing tokens
chapter: 9
pattern: ownership election
section: "Hands On: Implementing Locks in etcd"
terms: [distributed lock, lock, mutual exclusion, lease, TTL, compare-and-swap, process pause, fencing token, singleton, etcd]
summary: Three contenders compete for a distributed lock in etcd. You hand it over, kill its owner, and test whether it guarantees mutual exclusion. Then you add fencing tokens, and make the release safe.

services:
  program: {kind: install, role: init}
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
  admin: {kind: etcdctl, role: your client, stats: {off: true}}

links:
  - {from: host, to: vault, port: 8080, label: you}
  - {from: client, to: vault, port: 8080, label: status requests}
  - {from: contender-1, to: etcd, port: 2379, label: lock}
  - {from: contender-2, to: etcd, port: 2379, label: lock}
  - {from: contender-3, to: etcd, port: 2379, label: lock}
  - {from: contender-1, to: vault, port: 8080, label: uses}
  - {from: contender-2, to: vault, port: 8080, label: uses}
  - {from: contender-3, to: vault, port: 8080, label: uses}
  - {from: admin, to: etcd, port: 2379, label: your commands}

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
  - name: process-pause
    label: pause the owner
    about: contender-1 is paused until its lease has expired and another one has the lock
    condition: Both designs use a lock. One owner is paused until its lease has expired.
    view: owners
    needs:
      - run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}
      - until: stat:contender_holds == 1
      - run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}
    steps:
      - inject: [pause, contender-1]
      - run: {node: vault, run: [/ddsctl, node, fetch, --until, "contender-[23]", --timeout, 20s, "http://127.0.0.1:8080/owners"], timeout: 25s}
      - wait: 1500ms # until the view has measured the new owner
      - heal: true
      - run: {node: vault, run: [/ddsctl, node, fetch, --until, '"holds":false', "http://contender-1:8080/status"], timeout: 15s}
    settle: 100ms
    window: 3s
    # A stale owner writes once or twice before it notices, so count the owners and not their writes.
    figure: stale owners that wrote, out of 1
    command:
      node: vault
      run: [sh, -c, "/ddsctl node fetch http://127.0.0.1:8080/owners.txt | awk '/^contender/ && $(NF-1) > 0 { n++ } END { print n + 0 }'"]
    noise: 0.5
    must:
      - {expect: "max(stat:vault_uses_total_per_second{node=vault}) > 0", otherwise: the new owner cannot write either}
    price:
      figure: useful writes
      value: stat:vault_uses_total_per_second{node=vault}
      unit: /s
      better: higher
      worth: The new owner loses nothing. But every resource has to check the token.
    designs:
      - label: only a lock
      - label: check fencing tokens
        variant: fencing
        should: help
        costs: same
        why: The vault has seen a newer token, so it refuses the old owner's write.

try:
  - run: ddsctl fault inject pause "$(ddsctl lab exec admin etcdctl get locks/vault/owner --print-value-only)" --for 5s
    about: a process pause of 5 s, which is longer than the lease
  - label: kill the owner
    run: ddsctl fault inject kill "$(ddsctl lab exec admin etcdctl get locks/vault/owner --print-value-only)" --for 10s
    about: the next owner has to wait until the lease expires
  - label: list the last owners
    run: curl -s http://127.0.0.1:20911/owners.txt | grep -E '^(NAME|contender)' | { read -r header; echo "$header"; tail -n 3; }
    about: STALE counts an owner's uses after its successor had begun
  - label: hand over the lock
    run: ddsctl lab exec vault /ddsctl node contender take contender-3
    about: the owner releases it, and contender-3 acquires it

variants:
  fencing:
    about: the vault rejects stale fencing tokens
    files: {vault.py: vault_fenced.py}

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
      bad: "{value} {node owns|nodes own} the lock"
      good: one node owns the lock

views:
  - name: owners
    title: lock holder and vault access
    widget: lanes
    window: 20s
    series:
      - {value: "stat:contender_holds > 0", row: "{node}", part: owner}
      - {value: "stat:contender_holds == 0", row: "{node}", part: waiting}
      # A single late use must last long enough to be seen.
      - {value: "stat:vault_last_use_seconds{outcome=stale} < 2", row: vault, part: stale use}
      - {value: "stat:vault_last_use_seconds{outcome=refused} < 2", row: vault, part: stale use refused}
      - {value: "stat:vault_last_use_seconds{outcome=current} < 0.5", row: vault, part: "{owner}"}
      - {value: "stat:vault_last_use_seconds{outcome=current} >= 0.5", row: vault, part: unused}
    tones: {owner: good, waiting: idle, stale use: bad, stale use refused: warn, unused: idle}
    exclusive: owner
    note: stale uses show for 2 s

tools:
  etcdctl: {node: admin}

lesson:
  - show: One owner
    view: owners
    needs:
      - &own {run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}}
      - &reset {run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}}
      - &used {run: {node: vault, run: [/ddsctl, node, fetch, --until, contender-1, "http://127.0.0.1:8080/owners"], timeout: 15s}}
    claims:
      - {text: the key names contender-1, prints: 'locks/vault/owner\s+contender-1'}
      - {text: contenders that believe they own the lock, expect: "max(stat:contender_holds) == 1"}
      - {text: uses of the vault by contender-1, expect: "rate{from=contender-1,to=vault} > 7/s", and: "rate{from=contender-1,to=vault} < 13/s"}
  - show: Take a lock yourself
    nodes: [admin, etcd]
    needs: &unlocked
      - run: {node: admin, run: [etcdctl, del, --prefix, job/]}
    claims:
      - {text: Alice gets the lock, prints: 'SUCCESS\s+OK'}
      - {text: "Bob is rejected, and sees that Alice has it", prints: 'FAILURE\s+job/lock\s+alice'}
    typed:
      text: Alice has the lock. Now be Bob, and try to take it with the same kind of transaction.
      command: put job/lock bob
      claim: Bob is rejected, and sees that Alice has it
  - show: Let a lease expire
    nodes: [admin, etcd]
    needs: *unlocked
    claims:
      - {text: Alice's key is attached to a running lease, prints: 'remaining\([1-5]s\), attached keys\(\[job/lock\]\)'}
      - {text: "Bob gets the lock, although Alice never released it", prints: 'SUCCESS\s+OK'}
  - exercise: hand-over
    view: owners
    moment:
      after: ["stat:contender_holds{node=contender-1} == 1"]
      when: ["stat:contender_holds{node=contender-1} == 0", "stat:contender_holds == 1"]
      window: 1s
      mark: contender-1
      text: contender-1 has given up the lock, and exactly one other contender holds it now.
  - exercise: holder-dies
    question: The owner of the lock is killed. For how long is the vault unused?
    quantity: time in which nobody uses the vault
    baseline: the lock's TTL
    given: 3000
    code: Acquiring the lock
    view: owners
    moment:
      before: ["stat:contender_holds >= 1"] # contender-1 may be seen only two seconds ahead of its death
      after: ["stat:contender_holds == 0"]
      when: ["stat:contender_holds{node=contender-2|contender-3} == 1"]
      window: 1s
      mark: vault
      text: Nobody used the vault until the dead owner's lock had expired. Only then did another contender get it.
  - exercise: ever-two
    question: etcd never gives the lock to two contenders. Can one still use the vault after the next owner has begun?
    answered_by: two-owners
  - exercise: two-owners
    view: owners
    moment:
      when: ["stat:vault_last_use_seconds{outcome=stale} < 2", "faults == 0"]
      window: 1s
      mark: vault
      main: true
      text: The paused owner woke up when the pause ended and used the vault, although another contender has held the lock in the meantime.
  - show: What the vault recorded
    view: owners
    needs:
      - *own
      - *reset
      - *used
      - wait: 2500ms # until the view has measured the new owner, which can take two seconds
      - inject: [pause, contender-1]
      - &replaced {run: {node: vault, run: [/ddsctl, node, fetch, --until, "contender-[23]", --timeout, 20s, "http://127.0.0.1:8080/owners"], timeout: 25s}}
      - wait: 2500ms # with two owners
      - heal: true
      - &noticed {run: {node: vault, run: [/ddsctl, node, fetch, --until, '"holds":false', "http://contender-1:8080/status"], timeout: 15s}}
    claims:
      - {text: the vault accepted a use by the old owner, prints: '(?m)^stale +[1-9]'}
      - {text: contender-1 has noticed that it lost the lock, prints: does not own the lock any more}
  - exercise: look-at-the-clock
    answered_by: none
    code: Check, then act
  - show: Reject a stale write
    nodes: [admin, etcd]
    needs: *unlocked
    claims:
      - {text: Alice can write while she has the lock, prints: 'SUCCESS\s+OK'}
      - {text: her write is rejected once Bob has it, prints: 'FAILURE\s+job/lock\s+bob'}
      - {text: the stale write has changed nothing, prints: 'job/result\s+first'}
    typed:
      text: Bob has the lock now, but Alice does not know that. Be Alice, and send her transaction again, with the result `stale`.
      command: put job/result stale
      claim: her write is rejected once Bob has it
  - exercise: fence-it
    fixes: two-owners
    problem: A paused owner does not notice that its lock has expired. When it wakes up, it writes to the vault, although the lock has a new owner.
    experiment: process-pause
    conclusion: The old owner wakes up and tries to write, but the vault has seen a newer token, and refuses it.
    code: Checking the fencing token
    view: owners
    moment:
      when: ["stat:vault_last_use_seconds{outcome=refused} < 2", "faults == 0"]
      window: 1s
      mark: vault
      text: The old owner wakes up and tries again, but the vault has seen a newer token, and refuses it.
  - exercise: release-it
    view: owners
  - exercise: need-an-election
    answered_by: none
  - show: A singleton instead
    view: owners
    needs:
      - *own
      - *reset
      - *used
      - wait: 1500ms # until the view has measured the new owner
    claims:
      - text: milliseconds in which nobody used the vault
        expect: "last(stat:vault_gap_ms{node=vault}) > 1500"
        and: "last(stat:vault_gap_ms{node=vault}) < 8000"
    window: 1s
    moment:
      when: ["stat:contender_holds{node=contender-1} == 1", "stat:vault_gap_ms > 1500"]
      window: 1s
      mark: vault
      text: The only contender has crashed and was restarted. It uses the vault again, without any standby.

answers: answers.yaml
exercises:
  - id: hand-over
    title: Hand over the lock
    text: |
      Have the lock handed over to `contender-3`. Its owner must release it, and all three contenders must keep running. If `contender-3` is
      the owner already, hand the lock to another one first.

      The contenders keep reading the key `locks/vault/next`. If it names one of them, the owner releases the lock, and that one goes first.
      `ddsctl lab exec admin etcdctl --help` lists what you can do with keys.
    do:
      all: true
      checks:
        - text: contender-3 owns the lock
          command: {node: vault, run: [/ddsctl, node, fetch, "http://contender-3:8080/status"], match: '"holds":true'}
          within: 2s
        - text: contender-1 is running, and knows that it is not the owner
          command: {node: vault, run: [/ddsctl, node, fetch, --timeout, 3s, "http://contender-1:8080/status"], match: '"holds":false'}
        - text: contender-2 is running, and knows that it is not the owner
          command: {node: vault, run: [/ddsctl, node, fetch, --timeout, 3s, "http://contender-2:8080/status"], match: '"holds":false'}
        - text: the last owner released the lock instead of letting it expire, so the vault was unused for at most 1800 ms
          figure: time without an owner
          unit: ms
          command: {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^vault_gap_ms (\S+)$', number: {max: 1800}}
          within: 1s
        - text: the lock was not taken away from the last owner while it still used the vault
          command:
            node: vault
            run: [sh, -c, "/ddsctl node fetch http://127.0.0.1:8080/owners | python3 -m json.tool"]
            match: '"stale": 0,[^{}]*\},\s*\{[^{}]*contender-3[^{}]*\}\s*\]'
          within: 1s
        - text: contender-3 got the lock because it was named as the next owner, and not because it was the fastest
          command: {node: vault, run: [/ddsctl, node, fetch, "http://contender-3:8080/status"], match: '"named":true'}
    hints:
      - text: The command `put KEY VALUE` sets a key. Leave `locks/vault/owner` alone, because only the contender that has created it owns the lock.
      - text: Run `ddsctl lab exec admin etcdctl put locks/vault/next contender-3`.
        cost: 1

  - id: holder-dies
    title: The owner dies
    points: 2
    needs: [hand-over]
    text: |
      The owner of the lock is killed, and cannot release it. The lock expires after 3 s, and its owner renews it every second. For how many
      milliseconds does nobody use the vault?

      The check makes `contender-1` the owner, kills it, and asks the vault.
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          steps:
            - *own
            - *reset
            - *used
            - wait: 3s # until the view has shown the new owner
            - inject: [kill, contender-1]
          settle: 1s
          command:
            node: vault
            run: [/ddsctl, node, fetch, --until, "(?m)^vault_gap_ms [1-9]", --timeout, 20s, "http://127.0.0.1:8080/metrics"]
            timeout: 25s
            match: '(?m)^vault_gap_ms (\S+)$'
            number: {min: 0}
        tolerance: {absolute: 1700}
    hints:
      - text: How old was the last renewal when the owner died? Between zero and one second.
      - text: The lock expires 3 seconds after the last renewal, and etcd looks for expired leases every half second.
        cost: 1
    personal:
      parameters:
        orders: [2, 10, 50, 200, 800, 4000, 20000, 100000]
      text: |
        The owner of the lock is killed, and cannot release it. The lock expires after 3 s, and its owner renews it every second. Suppose that {{orders}} orders
        arrive per second, and only the owner may write them into the vault. How many orders pile up while nobody uses the vault?

        The check makes `contender-1` the owner, kills it, and asks the vault for how long it was not used.
      number:
        unit: orders
        max: 10000000
        measure: {scale: "{{orders * 0.001}}"}
        tolerance: {absolute: "{{orders * 1.5}}"}

  - id: ever-two
    title: Is mutual exclusion guaranteed?
    text: |
      etcd never gives the lock to two contenders, and a contender stops as soon as it learns that its lease has expired. The vault itself
      accepts every request. Can a contender still use the vault after the next owner has begun?
    predict:
      choices:
        - {key: a, text: "no: that is exactly what the lock prevents"}
        - {key: b, text: only if etcd crashes and loses the key}
        - {key: c, text: only if the machines' clocks show different times}
        - {key: d, text: "yes, even if etcd and all clocks are correct"}
    hints:
      - text: The lease expires in etcd. At which moment does the owner learn about that?

  - id: two-owners
    title: Two owners
    points: 2
    needs: [holder-dies]
    text: |
      Make the vault accept two owners at the same time: first one owner uses it, then the next one, and then the first one again, because
      it still believes that it owns the lock.

      One fault is enough, and it is not `kill`. `ddsctl fault inject --help` lists the kinds, and `--for` ends a fault after a while.
      `curl -s http://127.0.0.1:20911/owners.txt` shows the current owner in its last line.
    do:
      all: true
      checks:
        - text: the vault has accepted two owners at the same time
          history: {model: lock, verdict: fails, counts: {overlaps: {min: 1}}, command: &kept {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/history"]}}
          within: 6s
        # Besides the real owner, one contender either still believes that it owns the lock, or has noticed the loss.
        - text: a contender has lost the lock while it believed that it was the owner
          command:
            node: admin
            run:
              - bash
              - -c
              - |
                for n in 1 2 3; do
                  timeout 2 bash -c 'exec 3<> "/dev/tcp/$0/8080"; printf "GET /metrics HTTP/1.0\r\n\r\n" >&3; cat <&3' "contender-$n" 2> /dev/null
                done | awk '
                  /^contender_holds / { holds += $2 }
                  /^contender_lost / { lost += $2 }
                  END { if (holds < 2 && !lost) { print "every earlier owner has released the lock or died"; exit 1 } }'
          within: 2s
    hints:
      - text: The owner has to stay alive without knowing how much time has passed. What happens to a process during a long garbage collection, when a laptop is closed, or when a virtual machine is migrated?
      - text: Run `ddsctl lab exec vault /ddsctl node contender take contender-1`, and then `ddsctl fault inject pause contender-1 --for 5s`. Wait until the fault is over.
        cost: 1

  - id: look-at-the-clock
    title: Would checking the clock have helped?
    needs: [two-owners]
    text: |
      Right before each use, the owner compares its clock with the time of its last renewal. It uses the vault only if the lock cannot have
      expired yet. Can there still be two owners?
    predict:
      choices:
        - {key: a, text: "no: the comparison comes right before the use"}
        - {key: b, text: "no, if all clocks are synchronized"}
        - {key: c, text: "yes, even with perfect clocks"}
        - {key: d, text: "yes, but only if etcd is restarted"}
    hints:
      - text: Is there an instant between the comparison and the arrival of the request at the vault?

  - id: fence-it
    title: Fence off stale owners
    points: 3
    needs: [two-owners]
    text: |
      Each owner sends a *fencing token* with its requests: the etcd revision in which it got the lock. Every later owner has a larger one.
      The vault ignores these tokens so far.

      Make a copy of the lab (`ddsctl lab init etcd-locks ./my-etcd-locks`), and change `use` in `vault.py` so that no owner can write
      once a later one has written. All other requests must be written. The vault cannot ask etcd, and its own threads can be paused at
      any line, too. Then apply the change (`ddsctl lab apply ./my-etcd-locks`).

      The check calls `use` with old and new tokens, in turn and concurrently. Then it pauses the real owner until another contender has the
      lock, and looks at what the vault did.
    edit:
      files: [vault.py]
      all: true
      checks:
        - text: the vault writes for the current owner, and refuses earlier ones
          command: {node: vault, run: [python3, /app/check.py, in-turn], timeout: 30s}
          simulated: true
        - text: that also holds for concurrent requests
          command: {node: vault, run: [python3, /app/check.py, at-once], timeout: 60s}
          simulated: true
        - text: the vault accepted only one owner at a time
          steps:
            - *own
            - *reset
            - *used
            - wait: 1500ms # until the view has measured the new owner
            - inject: [pause, contender-1]
            - *replaced
            - heal: true
            - *noticed
          history: {model: lock, counts: {holders: {min: 2}}, command: *kept}
        - text: it rejected the owner that was too late
          figure: rejected requests
          command: {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^vault_refused (\S+)$', number: {min: 1}}
    hints:
      - text: The vault cannot know who owns the lock now. But what does a request with token 9 tell it about the owner with token 7?
      - text: Remember the largest token so far, and compare each request with it. An owner sends the same token many times.
      - text: Two threads can both pass the comparison, and then write in the wrong order. A `threading.Lock` can make several lines one atomic step. Which lines?
      - text: |
          Add `import threading`, `newest = 0` and `mutex = threading.Lock()` above `use`, and make this its body:

          ```python
          global newest
          with mutex:
              if token < newest:
                  raise Refused("stale token")
              newest = token
              write(owner, token)
          ```
        cost: 1

  - id: release-it
    title: Release only your own lock
    points: 2
    needs: [two-owners]
    text: |
      An owner that hands over the lock calls `release` in `lock.py`. It can be paused there too, at any line, until its lease has expired
      and the lock has a new owner.

      Make a copy of the lab (`ddsctl lab init etcd-locks ./my-etcd-locks`), and change `release` so that it frees the owner's own lock at
      once, but never a later owner's. A later owner can have the same name, as a replacement of a hanging process does. Then apply the
      change (`ddsctl lab apply ./my-etcd-locks`).
    edit:
      files: [lock.py]
      all: true
      checks:
        - text: the owner keeps its lock, and frees it at once when it hands it over
          command: {node: contender-1, run: [python3, /app/release/check.py, frees], timeout: 30s}
          simulated: true
        - text: a late release leaves the next owner's lock alone
          command: {node: contender-1, run: [python3, /app/release/check.py, spares], timeout: 30s}
          simulated: true
        - text: both also hold with the real etcd
          command: {node: contender-1, run: [env, "ETCD=etcd:2379", python3, /app/release/check.py, both], timeout: 30s}
        - text: the running contenders hand over the lock without waiting for the TTL
          figure: time without an owner
          unit: ms
          steps:
            - *own
            - *reset
            - *used
            - run: {node: vault, run: [/ddsctl, node, contender, take, contender-2], timeout: 40s}
          command:
            node: vault
            run: [/ddsctl, node, fetch, --until, "(?m)^vault_gap_ms [1-9]", --timeout, 10s, "http://127.0.0.1:8080/metrics"]
            timeout: 15s
            match: '(?m)^vault_gap_ms (\S+)$'
            number: {max: 1800}
    hints:
      - text: Reading the key before you delete it is another check followed by an act. Who can check and delete in one atomic step?
      - text: The name does not identify one particular lock. Which two numbers do?
      - text: Use `etcd.txn(when=[Compare(LOCK, created=token)], then=[Delete(LOCK)])`, or just `etcd.revoke(lease)`.
        cost: 1

  - id: need-an-election
    title: Do you need an election at all?
    text: |
      You could drop the two standbys, and run a *singleton*: a single contender, which an orchestrator such as Kubernetes restarts a second
      after a crash. When do the standbys and their election keep the vault in use for much more of the time than that?
    predict:
      choices:
        - {key: a, text: whenever the owner's process crashes}
        - {key: b, text: when the owner's whole machine fails}
        - {key: c, text: when there is more work than one contender can do}
        - {key: d, text: when etcd is unreachable}
    hints:
      - text: How long did the failover take when you killed the owner? In which case does a restart take much longer than that?

version: 1
title: A barrier with a reduce
chapter: 12
pattern: join
summary: Write a barrier that reports each sum exactly once, although parts come late or twice and services fail.

implement:
  services: [barrier]
  port: 8080
  reset:
    - {node: tester, run: [check, reset]}
  warm_up: {node: tester, run: [check, warm-up]}
  compare: {workload: join-three-parts, variant: original}
  rules: {node: tester, run: [check, rules]}
  search:
    users: {node: tester, run: [check, users]}
    sweep:
      stage: every-call
      sequences: {node: tester, run: [check, sequences], timeout: 2m}
      outcomes: {node: tester, run: [check, outcome], timeout: 2m}
      writes: {node: barrier, path: /data, outcomes: [a new join, the last part of a join]}
      calls:
        - {link: barrier->reports, kinds: [error, lose-response, pieces, kill-before, kill-after]}
        - {link: barrier->reports, kinds: [error], flags: [--status, "500"]}
        # Far longer than the 5 s that the rules allow.
        - {link: barrier->reports, kinds: [hold-request], hold: 12s, flags: [--then, drop]}
        - {link: barrier->reports, kinds: [hold-response], hold: 1500ms}
    schedule:
      stage: at-once
      faults:
        - {inject: [request, barrier->reports, --action, error], lasts: 17s}
        - {inject: [cut, barrier<->reports], lasts: 2s}
        - {inject: [kill, reports], lasts: 1s, new_address: true}
        - {inject: [io, barrier, --delay, 10ms, --path, /data], lasts: 2s}
        - {inject: [request, barrier->reports, --action, lose-response], lasts: 1s, then: [kill, barrier]}
        - {inject: [io, barrier, --on, write, --delay, 300ms, --path, /data], lasts: 1s, then: [kill, barrier]}
        - {inject: [io, barrier, --on, write, --delay, 5s, --path, /data], lasts: 1s, then: [kill, barrier]}
        - {inject: [kill, barrier], during: [request, barrier->reports, --action, error]}

services:
  barrier: {kind: program, role: barrier}
  reports:
    kind: ledger
    role: next stage
    ready: &healthy [{http: {port: 8080, path: /healthz}}]
  tester:
    kind: tester
    role: producers
    ready: [{tcp: 8080}]

links:
  - {from: tester, to: barrier, port: 8080}
  - {from: tester, to: reports, port: 8080}
  - {from: barrier, to: reports, port: 8080}

workloads:
  - {name: join-three-parts, manual: true, target: "http://tester:8080/", loop: closed, connections: 1}

variants:
  original:
    about: the barrier of the lab join-barrier
    compose: compose.original.yaml
    services:
      barrier: {kind: barrier, role: barrier, ready: *healthy}

exercises:
  - id: sum
    title: three parts make one sum
    text: Create a join, collect its three parts, and send their sum to `reports`.
    do:
      checks:
        - text: reports receives the sum of the three parts (rule 1)
          command: {node: tester, run: [check, three-parts]}
    hints:
      - text: The request for a part does not say whether it is the last one. What must you remember from the request that created the join?

  - id: straggler
    title: a straggler holds its join
    points: 2
    needs: [sum]
    text: The parts of several joins arrive in any order, and one part is very late. Only its own join waits for it.
    do:
      checks:
        - text: each join is reported when its last part has arrived, and not before (rule 2)
          command: {node: tester, run: [check, straggler], timeout: 20s}
    hints:
      - text: How many parts does this join need, and is a sum without one of them worth anything?

  - id: repeated-parts
    title: a repeated part counts once
    points: 2
    needs: [straggler]
    text: Producers retry, and backup producers deliver the same part at the same moment. The first value counts.
    do:
      checks:
        - text: a part that arrives twice is added once (rule 3)
          command: {node: tester, run: [check, repeat]}
        - text: of four producers that deliver the last part at once, one is recorded (rule 3)
          command: {node: tester, run: [check, race], timeout: 20s}
    hints:
      - text: Three requests have arrived. Does that mean that three parts have arrived?
      - text: Store the values by the name of their part. Test for the name and store the value in one step.
        cost: 1

  - id: reports-fails
    title: the next stage fails
    points: 2
    needs: [repeated-parts]
    text: "`reports` answers with 503 for a while. The producers have done their work, and will not send it again."
    do:
      checks:
        - text: the reports arrive when the next stage works again (rule 4)
          command: {node: tester, run: [check, reports-fails], timeout: 20s}
    hints:
      - text: After you have answered the last part with 200, who else knows that a report is due?
      - text: Send the report in the background, and repeat it until the response is 200 or 201.
        cost: 1

  - id: lost-response
    title: a response is lost
    points: 2
    needs: [reports-fails]
    text: "`reports` stores a report, but its response never arrives. The join must still have only one report."
    do:
      checks:
        - text: the join has one report, although responses were lost (rule 5)
          command: {node: tester, run: [check, lost-response], timeout: 20s}
    hints:
      - text: You cannot tell a lost request from a lost response. Who can, and what does it need from you?
      - text: Send the name of the join as the `Idempotency-Key`.
        cost: 1

  - id: barrier-dies
    title: the barrier dies
    points: 2
    needs: [lost-response]
    text: Your program is killed while one join waits for a part, and others wait for `reports`. Each of them gets exactly one report.
    do:
      checks:
        - text: each join has one report with the right sum, although the barrier is killed (rule 6)
          steps:
            - run: {node: tester, run: [check, before-kill], timeout: 20s}
            - inject: [kill, barrier]
            - run: {node: tester, run: [check, behave, errors=0]}
            - heal: true
          command: {node: tester, run: [check, after-kill], timeout: 30s}
    hints:
      - text: What have you promised with each 200? After a restart, what starts the report of a join that needs no more parts?
      - text: Save each change in `/data` before you respond. When you start, load the joins and send the reports that were not confirmed.
        cost: 1

  - id: every-call
    title: every call can fail
    points: 2
    needs: [barrier-dies]
    text: While the producers deliver, a report fails, loses its response or hangs, and your program dies just before or after sending one. It also dies after each write to its files.
    do:
      checks:
        - &calm
          text: all rules hold, and afterwards the oldest joins can still be completed (rule 2)
          command: {node: tester, run: [check, calm], timeout: 60s}
    hints:
      - text: How long do you wait for a response, and which responses prove that a report is stored? What do your files contain after each single write?

  - id: at-once
    title: everything at once
    points: 2
    needs: [every-call]
    text: The next stage fails for a long time and moves, and your program is killed several times, also while it writes.
    do:
      checks: [*calm]
    hints:
      - text: What is in your files if you are killed just before a write? What is in them after the second restart?

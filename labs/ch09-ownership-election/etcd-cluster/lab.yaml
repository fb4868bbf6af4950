version: 1
title: Leader election with Raft
chapter: 9
pattern: ownership election
section: "Hands On: Deploying etcd"
terms: [consensus, Raft, quorum, leader election, replication, network partition, split brain, CAP theorem, linearizability, stale read, failure detection, etcd]
summary: Three etcd members use Raft to elect a leader and replicate writes. You kill the leader and partition the network, measure how long nobody can write, and check every read.

services:
  etcd-1: &member
    kind: etcd
    role: member
    max_replicas: 1
    instead_of_scaling: >-
      each member needs its own name and vote; for four members, run `ddsctl lab up etcd-cluster --variant four`, as in
      the guide's section "A fourth member"
  etcd-2: *member
  etcd-3: *member
  admin: {kind: etcdctl, role: your client, stats: {off: true}}

links:
  - {from: host, to: etcd-1, port: 2379, label: your clients}
  - {from: client, to: etcd-1, port: 2379, label: reads and writes}
  - {from: client, to: etcd-2, port: 2379, label: reads and writes}
  - {from: client, to: etcd-3, port: 2379, label: reads and writes}
  - {from: etcd-1, to: etcd-2, port: 2380, label: Raft}
  - {from: etcd-1, to: etcd-3, port: 2380, label: Raft}
  - {from: etcd-2, to: etcd-3, port: 2380, label: Raft}
  - {from: admin, to: etcd-1, port: 2379, label: your commands}
  - {from: admin, to: etcd-2, port: 2379}
  - {from: admin, to: etcd-3, port: 2379}

workloads:
  # One client per member, to show which members still work.
  - &at
    name: at-1
    target: etcd://etcd-1:2379
    arrival: {process: poisson, rate: 20}
    connections: 2
    streams: 20
    timeout: 1s
    keys: {count: 50, prefix: "app/"}
    mix: [{operation: write}, {operation: read}]
  - {<<: *at, name: at-2, target: "etcd://etcd-2:2379", seed: 2}
  - {<<: *at, name: at-3, target: "etcd://etcd-3:2379", seed: 3}
  # Reads that the member answers from its own data.
  - {<<: *at, name: local-1, seed: 4, mix: [{operation: read, serializable: true}]}

urls:
  - {service: etcd-1, port: 2379, label: one member}

experiments:
  - name: dead-member
    label: kill a member
    about: etcd-1 dies; in a cluster, it is a follower, and the client uses etcd-2
    condition: A follower dies. For the price, a round trip between members takes 50 ms.
    view: clients
    needs:
      - &etcd-2-leads
        within: 30s
        run:
          node: admin
          run:
            - bash
            - -ec
            # Waits for etcd-1, notes the members, and lets etcd-2 lead if it is one of them.
            - |
              etcdctl --endpoints etcd-1:2379 put color blue
              etcdctl --endpoints etcd-1:2379 member list | tr -d ' ' > /dev/shm/members
              id=$(grep etcd-2 /dev/shm/members | cut -d, -f1)
              [ -z "$id" ] || etcdctl --endpoints "$(cut -d, -f5 /dev/shm/members | paste -s -d,)" move-leader "$id"
          timeout: 20s
      - until: errors{workload=at-2} < 1%
    steps:
      - inject: [kill, etcd-1]
    window: 6s
    figure: failed reads and writes
    value: failed{workload=at-2}
    price:
      figure: median time of a write
      steps: # the members move apart, and the client stays beside the leader
        - heal: true
        - *etcd-2-leads
        - inject: [delay, "etcd-*->*", --port, "2380", --delay, 25ms]
      settle: 500ms
      window: 1s
      command:
        node: admin
        run:
          - bash
          - -ec
          # Writes to the leader 21 times. It uses etcd's HTTP interface, because starting etcdctl takes longer than a write.
          - |
            leader=$(grep -o -m 1 etcd-2 /dev/shm/members | head -n 1)
            body='{"key":"Y29sb3I=","value":"Ymx1ZQ=="}'
            put() { printf 'POST /v3/kv/put HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' ${#body} "$body" >&0; read -r _ status _; }
            for _ in {1..21}; do
              began=${EPOCHREALTIME/./}
              put <>/dev/tcp/${leader:-etcd-1}/2379
              [ "$status" = 200 ] || exit 1
              times+=($((${EPOCHREALTIME/./} - began)))
            done
            printf '%s\n' "${times[@]}" | sort -n | awk 'NR == 11 { printf "%.6f\n", $1 / 1000000 }'
        timeout: 20s
      unit: s
      worth: Each write waits for a round trip to another member, and you run three machines. Worth it if other services stop without this data.
    designs:
      - {label: a single server, variant: single}
      - label: run two members
        variant: pair
        should: not-help
        costs: more
        why: One of two members is no majority, so the survivor cannot serve its clients either.
      - label: run three members
        should: help
        costs: more
        why: Two members are still a quorum. Only the dead follower's clients fail.
  - name: dead-leader
    label: kill the leader
    about: makes etcd-1 the leader and kills it; nobody is served until the election
    condition: An election starts after one to two timeouts, at random.
    view: leader
    needs:
      # One client is enough. The length of an outage is random, and several clients would make that look like a difference.
      - traffic: {workload: at-3, rate: 0}
      - traffic: {workload: at-2, rate: 10}
      # A write through etcd-1 alone succeeds only when that member has caught up with the others.
      - &caught-up
        run: {node: etcd-1, run: [/ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", --command-timeout, 20s, put, color, blue], timeout: 25s}
        within: 30s
      - &hand-over
        run: {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-1], timeout: 25s}
        within: 30s
      - until: errors{workload=at-2} < 1%
    steps:
      - inject: [kill, etcd-1]
    window: 8s
    figure: failed requests via etcd-2
    value: failed{workload=at-2}
    noise: 12 # the requests of a second, by which the default timeout varies
    price:
      figure: elections in a 2 s stall
      steps:
        - heal: all
        - *caught-up
        - *hand-over
        - run: &new-terms
            node: admin
            run:
              - bash
              - -ec
              # Prints by how much the term has grown since the last call.
              - |
                term=$(etcdctl --endpoints etcd-2:2379 endpoint status -w fields | grep -m 1 -oP 'RaftTerm\D+\K\d+')
                before=$(cat /dev/shm/term 2> /dev/null || echo "$term")
                echo "$term" > /dev/shm/term
                echo $((term - before))
        - inject: [pause, etcd-1]
        - wait: 2s
        - heal: all
      settle: 1s
      window: 1s
      command: *new-terms
      noise: 0.5
      worth: A long timeout is worth it if healthy members are often slow to respond.
    may:
      reject: [at-2] # during the election; the figure counts these requests
    designs:
      - {label: the default of 1 s, variant: fast}
      - label: a timeout of 3 s
        should: harm
        costs: less
        why: An election starts after 3 to 6 s of silence instead of 1 to 2 s, so a leader that only stalls keeps its place.

try:
  - label: isolate etcd-1
    run: ddsctl fault inject partition etcd-1 etcd-2,etcd-3
    about: a network partition; its clients can still reach it
  - label: write, read each copy
    run: ddsctl lab exec admin etcdctl --endpoints etcd-2:2379 put time "$(date +%T)"; for n in 1 2 3; do echo "etcd-$n has time=$(ddsctl lab exec admin etcdctl --endpoints etcd-$n:2379 get time --consistency s --print-value-only)"; done
    about: a write via etcd-2 needs a quorum; local reads need none, and may be stale
  - {label: run four members, variant: four}

variants:
  fast:
    about: "etcd's default timings: a heartbeat every 100 ms, and an election timeout of 1 s"
    compose: compose.fast.yaml
  single:
    about: etcd-1 is the only member, and all clients use it
    compose: compose.single.yaml
    workloads:
      - *at
      - {<<: *at, name: at-2, seed: 2}
      - {<<: *at, name: at-3, seed: 3}
      - {<<: *at, name: local-1, seed: 4, mix: [{operation: read, serializable: true}]}
  pair:
    about: etcd-1 and etcd-2 are the only members
    compose: compose.pair.yaml
    workloads:
      - *at
      - {<<: *at, name: at-2, target: "etcd://etcd-2:2379", seed: 2}
      - {<<: *at, name: at-3, target: "etcd://etcd-2:2379", seed: 3}
      - {<<: *at, name: local-1, seed: 4, mix: [{operation: read, serializable: true}]}
  four:
    about: a new cluster of four members, whose quorum is three
    compose: compose.four.yaml
    services: {etcd-4: *member}

views:
  - name: leader
    title: Raft roles and availability
    widget: lanes
    window: 30s
    series:
      - {value: "role{node=etcd-*}", row: "{node}", part: "{role}"}
      - {value: "succeeded{workload=at-*} > 0", row: clients, part: served}
      - {value: "succeeded{workload=at-*} == 0", row: clients, part: not served}
    tones: {leader: good, follower: idle, member: idle, served: good, candidate: warn, not served: bad}
    exclusive: leader
  - name: clients
    title: availability by client
    widget: lanes
    window: 30s
    series:
      - {value: "succeeded{workload=at-1} > 0", row: via etcd-1, part: served}
      - {value: "succeeded{workload=at-1} == 0", row: via etcd-1, part: not served}
      - {value: "succeeded{workload=local-1} > 0", row: "etcd-1, local reads", part: served}
      - {value: "succeeded{workload=local-1} == 0", row: "etcd-1, local reads", part: not served}
      - {value: "succeeded{workload=at-2} > 0", row: via etcd-2, part: served}
      - {value: "succeeded{workload=at-2} == 0", row: via etcd-2, part: not served}
      - {value: "succeeded{workload=at-3} > 0", row: via etcd-3, part: served}
      - {value: "succeeded{workload=at-3} == 0", row: via etcd-3, part: not served}
    tones: {served: good, not served: bad}

tools:
  etcdctl: {node: admin, defaults: {--endpoints: "etcd-1:2379,etcd-2:2379,etcd-3:2379"}}

lesson:
  - show: Three members
    experiment: dead-member
    conclusion: Every member has all the data, so the cluster keeps working when a follower dies.
    view: leader
    needs:
      - run: &lead {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-1], timeout: 25s}
    claims:
      - {text: etcd-3 returns what was written through etcd-1, prints: 'color\s+blue'}
      - {text: members that lead, expect: "leaders == 1"}
      - {text: requests of at-1 that fail, expect: "errors{workload=at-1} < 1%"}
  - exercise: let-it-lead
    view: leader
    moment:
      when: ["role{node=etcd-3, role=leader} == 1", "succeeded{workload=at-*} > 0"]
      window: 1s
      mark: etcd-3
      text: etcd-3 leads now, and the clients get responses.
  - exercise: minority
    question: etcd-1 is cut off from the other two members. What does a client get if it sends it a write?
    answered_by: Cut off
  - show: Cut off
    quantity: writes and reads that are sent to etcd-1
    readings:
      - {label: succeed, value: "succeeded{workload=at-1}", unit: /s}
      - {label: get an error, value: "failures{workload=at-1, kind!=timeout}", unit: /s}
      - {label: hang until the timeout, value: "failures{workload=at-1, kind=timeout}", unit: /s}
    conclusion: Without a quorum, etcd-1 cannot commit a write, and hardly ever refuses one. The other two members keep working.
    conclusion_if: [succeed == 0, get an error < 1, hang until the timeout > 10]
    view: clients
    needs:
      - run: {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-2], timeout: 25s}
    claims:
      - {text: requests of at-1 that fail, expect: "errors{workload=at-1} > 99%"}
      - {text: requests of at-2 that fail, expect: "errors{workload=at-2} < 2%"}
      - {text: requests of local-1 that fail, expect: "errors{workload=local-1} < 2%"}
    window: 2s
    moment:
      when:
        - "succeeded{workload=at-1} == 0"
        - "succeeded{workload=local-1} > 0"
        - "succeeded{workload=at-2} > 0"
        - "succeeded{workload=at-3} > 0"
      window: 4s
      mark: via etcd-1
      text: Without a quorum, etcd-1 serves only local reads. The other two members keep working.
  - exercise: old-news
  - exercise: write-gap
    question: The leader crashes. For how long can no member serve a write?
    quantity: time without a successful write
    baseline: shortest timeout
    given: 3000
    code: A member's Raft settings
    view: leader
    moment:
      before: ["role{node=etcd-1, role=leader} == 1"]
      after: ["role{role=leader} == 0"]
      when: ["role{role=leader} == 1", "succeeded{workload=at-*} > 0", "faults > 0"]
      window: 2s
      mark: clients
      main: true
      text: The cluster had no leader after the kill. Now another member has been elected, and clients get responses again.
  - exercise: faster
    fixes: write-gap
    problem: After the leader dies, the followers wait for at least three seconds before they elect a new one. Until then, no write succeeds.
    quantity: time without a successful write
    baseline: with a timeout of 3 s
    result: {check: 2, count: silence_ms, label: with a timeout of 1 s, unit: ms, before: write-gap}
    conclusion: With a shorter election timeout, the followers notice the leader's death sooner, so the outage is shorter.
    conclusion_if: [measured < baseline]
    view: leader
    moment:
      when: ["role{role=leader} == 1", "succeeded{workload=at-*} > 0", "state{node=etcd-*, state=down} == 1"]
      window: 2s
      text: The leader was killed again. Another member has already taken over, and clients get responses.
  - show: A fourth member
    quantity: a write to a cluster of four
    readings:
      - {label: one member is dead, match: '(?m)^OK'}
      - {label: two members are dead, match: 'Error: .*'}
    conclusion: The quorum of four members is three. So they survive one failure, just as three members do.
    view: leader
    variant: four
    needs:
      - {run: *lead, within: 30s}
      - until: errors{workload=at-1} < 1%
    window: 2s
    claims:
      - {text: etcd-4 is a member, prints: 'started, etcd-4'}
      - {text: three of four members commit a write, prints: '(?m)^OK'}
      - {text: two of four members do not, prints: '(?m)^Error: .*(deadline exceeded|timed out)'}
      - {text: requests of at-1 that fail, expect: "errors{workload=at-1} > 99%"}

answers: answers.yaml
exercises:
  - id: let-it-lead
    title: Make etcd-3 the leader
    text: |
      Make `etcd-3` the leader without an outage, and without pausing its clients. `ddsctl lab exec admin etcdctl --help` lists what you can ask a
      member to do. etcd knows its members by their IDs:

          ddsctl lab exec admin etcdctl --endpoints etcd-1:2379 member list

      At most 15 requests of the workload `at-1` may have failed since it started, and the members must not have had to replace a missing
      leader. Otherwise, even after an earlier attempt, the check makes `etcd-1` the leader and restarts the count, so that you can try again.
    do:
      all: true
      checks:
        - text: the clients have had no outage
          throughout:
            workload: at-1
            failed: 15
            reset:
              - heal: all
              - {run: *lead, within: 20s}
              - within: 20s
                run:
                  node: admin
                  run:
                    - bash
                    - -ec
                    # Each change of leader is a handover or an election. The key holds the number of elections before this attempt.
                    - &elections |
                      at() { etcdctl --endpoints "etcd-$1:2379" "${@:2}"; }
                      metric() (exec 3<> "/dev/tcp/etcd-$1/2379"; printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3; sed -n "s/^$2 //p" <&3)
                      earlier=$(at 3 get check/elections --print-value-only) handovers=0
                      for n in 1 2 3; do handovers=$((handovers + $(metric $n 'grpc_server_handled_total.*"OK".*"MoveLeader".*'))); done
                      elections=$(($(metric 3 etcd_server_leader_changes_seen_total) - handovers))
                      if [ "$0" = check ] && ((handovers > 0 && elections <= ${earlier:-1})); then exit; fi
                      if [ "$(metric 3 etcd_server_is_leader)" = 1 ]; then
                        at 3 move-leader "$(at 3 member list | grep etcd-1 | cut -d, -f1)" > /dev/null
                      fi
                      at 3 put check/elections -- "$elections" > /dev/null
                      [ "$0" = reset ] || { echo no leader has handed over, or one was missing for a while, so the task starts again; exit 1; }
                    - reset
        - text: etcd-3 is the leader
          command: {node: etcd-2, run: [/ddsctl, node, etcd-client, endpoint, status], match: 'etcd-3:2379\s+\w+\s+\S+\s+true'}
          within: 2s
        - text: the members have never been without a leader
          command: {node: admin, run: [bash, -ec, *elections, check]}
    hints:
      - text: "Only the leader can hand over, so `--endpoints` must include it. `endpoint status --cluster -w table` shows which member leads."
      - text: "Run `ddsctl lab exec admin etcdctl --endpoints etcd-1:2379,etcd-2:2379,etcd-3:2379 move-leader ID`, with the ID of `etcd-3`."
        cost: 1

  - id: write-gap
    title: How long does failover take?
    points: 3
    needs: [let-it-lead]
    text: |
      The leader of a three-member cluster crashes. A follower starts an election if it hears no heartbeat during its election timeout, and each
      follower picks that timeout at random between 3 and 6 s. For how many milliseconds can no member serve a write or a linearizable read?

      The check makes `etcd-1` the leader, lets clients write and read on all members, kills `etcd-1`, and takes the longest time without a
      successful operation.
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          steps:
            # A write through etcd-1 alone succeeds only when that member has caught up with the others.
            - run: {node: etcd-1, run: [/ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", --command-timeout, 20s, put, color, blue], timeout: 25s}
            - run: *lead
          settle: 5s # until the view has shown the new leader
          history: &gap
            model: register
            target: ["etcd://etcd-1:2379", "etcd://etcd-2:2379", "etcd://etcd-3:2379"]
            clients: 6
            keys: 6
            rate: 40
            duration: 10s # the kill must outlast an election after 6 s, and the 2 s until the view shows its winner
            timeout: 1s
            during:
              - wait: 1s
              - inject: [kill, etcd-1]
          count: silence_ms
        tolerance: {absolute: 2000}
    hints:
      - text: There are two followers. Does the election wait for both timeouts?
      - text: The follower whose timeout ends first wins. That is after 3 to 6 seconds, plus a moment for the vote.
        cost: 1

  - id: minority
    title: An isolated member
    points: 2
    text: |
      `etcd-1` is cut off from the other two members, but not from its clients. A client sends it a write, with the default options. What response does the
      client get?
    predict:
      choices:
        - {key: a, text: "OK: the member stores the write and tells the others when it can reach them again"}
        - {key: b, text: "an immediate error: the member knows that it is isolated"}
        - {key: c, text: "none: the request hangs until a timeout ends it"}
        - {key: d, text: "OK: the member forwards the write to the leader through the client"}
    hints:
      - text: If a member hears nothing from the others, can it tell whether they are dead?
      - text: "Try it: `ddsctl fault inject partition etcd-1 etcd-2,etcd-3 --for 20s`. Then look at the number and the kind of the errors of the workload `at-1` with `ddsctl traffic show`."
        cost: 1

  - id: old-news
    title: A stale read
    points: 2
    needs: [minority]
    text: |
      Create a situation in which `etcd-1` and the cluster disagree:

      - If you ask `etcd-1` only for its own data (`etcdctl get --consistency s`), it returns `winter` for the key `season`.
      - The other two members have committed `summer`.

      You write through a member with `ddsctl lab exec admin etcdctl --endpoints MEMBER:2379 put season VALUE`. You cut `etcd-1` off with
      `ddsctl fault inject partition etcd-1 etcd-2,etcd-3`. Leave the lab like this for the check.
    do:
      all: true
      checks:
        - text: etcd-1's own data says winter
          command: {node: etcd-1, run: [/ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", get, season, --print-value-only, --consistency, s], match: "^winter$"}
        - text: the cluster says summer
          command: {node: etcd-2, run: [/ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", get, season, --print-value-only], match: "^summer$"}
          within: 4s
    hints:
      - text: Which writes does `etcd-1` see, and which member can still write during the partition?
      - text: First write winter, then cut `etcd-1` off, and then write summer through `etcd-2`. If `etcd-1` was the leader, the others need a few seconds to elect a new one.
        cost: 1

  - id: faster
    title: A faster election
    points: 3
    needs: [write-gap]
    text: |
      These members are configured for three continents, with heartbeats every 300 ms and an election timeout of 3 s. But they are all on
      one machine. Make a copy of the lab (`ddsctl lab init etcd-cluster ./my-etcd-cluster`), give all members in `compose.yaml` suitable timings, and
      apply it (`ddsctl lab apply ./my-etcd-cluster`).

      The check kills the leader while clients write and read. The time without a successful operation must be shorter than 2.5 seconds, and
      everything that the clients saw must still be linearizable. But a healthy leader on a busy machine can be silent for almost half a
      second, and that must not start an election.
    edit:
      files: [compose.yaml]
      settings: [services.*.command.--heartbeat-interval, services.*.command.--election-timeout]
      all: true
      checks:
        - text: a leader that is only slow keeps its place, because each member waits at least half a second for it
          command:
            node: admin
            run:
              - bash
              - -ec
              # Each member reports the arguments with which it runs. Its election timeout must be from $1 to $2 ms.
              - &timeouts |
                for member in etcd-1 etcd-2 etcd-3; do
                  exec 3<> "/dev/tcp/$member/2379"
                  printf 'GET /debug/vars HTTP/1.0\r\n\r\n' >&3
                  arguments=$(grep '"cmdline"' <&3)
                  ms=$(grep -oP 'election-timeout\W+\K\w+' <<< "$arguments" | tail -n 1 | tr -d _)
                  (($1 <= ${ms:-1000} && ${ms:-1000} <= $2)) || { echo "the election timeout of $member is $ms ms"; exit 1; }
                done
              - timeouts
              - "500"
              - "3600000"
          within: 8s
        - text: operations succeed again within 2.5 s after the leader dies, and every answer is correct
          steps:
            - run: *lead
          history:
            <<: *gap
            duration: 7s
            counts:
              silence_ms: {max: 2500}
              ok: {min: 60}
          within: 12s # allows a second try, because a split vote can double one election
        - text: any member may have to replace the leader, so none waits 2.5 s or longer for it
          command: {node: admin, run: [bash, -ec, *timeouts, timeouts, "0", "2499"]}
          within: 8s
    hints:
      - text: The time between two heartbeats should be about the round-trip time to the farthest member, and the election timeout ten times that.
      - text: etcd's own defaults are `--heartbeat-interval 100` and `--election-timeout 1000`.
        cost: 2

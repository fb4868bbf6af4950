version: 1
title: Sticky sessions and consistent hashing
chapter: 5
pattern: session-tracked service
section: Session Tracked Services
terms: [sticky session, session affinity, load balancing, modulo hashing, consistent hashing, hash ring, NAT, HAProxy]
summary: HAProxy sends each user to the replica that holds their session. Kill a replica, and compare the sessions lost with modulo hashing and with consistent hashing.

services:
  balancer:
    kind: haproxy
    role: balancer
    ready:
      - http: {port: 8080, path: /42}
        within: 30s
    stats: {port: 8404}
  replica-1: &replica
    kind: dictionary
    role: replica
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /readyz}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  replica-2: *replica
  replica-3: *replica
  replica-4: *replica

links:
  - {from: host, to: balancer, port: 8080, label: your browser}
  - {from: client, to: balancer, port: 8080, label: lookups}
  - {from: balancer, to: replica-1, port: 8080}
  - {from: balancer, to: replica-2, port: 8080}
  - {from: balancer, to: replica-3, port: 8080}
  - {from: balancer, to: replica-4, port: 8080}

workloads:
  # Six hundred readers, one after another. Each comes back after three seconds. The response shows whether the replica remembered them.
  - name: readers
    target: http://balancer:8080/
    arrival: {process: constant, rate: 200}
    connections: 16
    timeout: 2s
    keys: {distribution: sequential, count: 600, prefix: reader-}
    mix: [{operation: request, path: "/{number}", headers: {Cookie: "session={key}"}}]
    answered_by: X-Session
  # Thirty pupils of one school who share one address, grouped by the replica that responds.
  - name: school
    target: http://balancer:8080/
    arrival: {process: poisson, rate: 30}
    connections: 8
    timeout: 2s
    keys: {count: 30, prefix: pupil-}
    mix: [{operation: request, path: /1, headers: {Cookie: "session={key}"}}]
    answered_by: X-Served-By

urls:
  - {service: balancer, port: 8080, scheme: http, path: /42, label: one address for all replicas}

experiments:
  - name: dead-replica
    label: kill a replica
    about: it has about a quarter of the sessions; how many users lose theirs?
    condition: One of four replicas dies, with about a quarter of the sessions.
    view: sessions
    needs:
      - until: stat:servers_up{node=balancer} == 4
      # A reader must not find a session that is left from an earlier trial.
      - run: {node: replica-1, run: &clear [/ddsctl, node, fetch, --method, DELETE, "http://127.0.0.1:8080/sessions"]}
      - run: {node: replica-2, run: *clear}
      - run: {node: replica-3, run: *clear}
      - run: {node: replica-4, run: *clear}
      - until: share{workload=readers,by=new} < 1%
      # Readers who came while the balancer detects the death would be counted twice, or not at all.
      - traffic: {workload: readers, rate: 0}
    steps:
      - inject: [kill, replica-2]
      - run: # only then do the users of the other replicas move
          node: replica-1
          run: [/ddsctl, node, fetch, --until, '(?m)^replicas,replica-2,.*,(DOWN|MAINT)', "http://balancer:8404/stats;csv"]
      - traffic: {workload: readers, rate: 75}
    window: 8s # from the kill; a round of all readers takes as long, so none comes twice
    figure: users who lose their session
    value: share{workload=readers,by=new}
    price:
      figure: users on busiest replica
      command: # the balancer routes /healthz like a lookup, but a replica starts no session for it
        node: balancer
        run:
          - bash
          - -c
          - |
            exec 3<>/dev/tcp/127.0.0.1/8080
            printf -v all 'GET /healthz HTTP/1.1\r\nHost: balancer\r\nCookie: session=reader-%d\r\n\r\n' {0..599}
            printf '%sGET /healthz HTTP/1.0\r\n\r\n' "$all" >&3 &
            awk '/^x-served-by/ && ++all <= 600 && ++users[$2] > most { most = users[$2] } END { print most / 600 }' <&3
        timeout: 20s
      unit: "%"
      worth: A ring can spread users unevenly. With 1,600 points for each replica, it is as even as modulo hashing.
    designs:
      - label: modulo hashing
      - label: use consistent hashing
        variant: consistent
        should: help
        costs: same
        why: Only the users of the dead replica move to another one.

try:
  - run: ddsctl fault inject kill replica-2
    about: how many users move?
  - label: hash the IP address
    variant: by-address
  - label: send Ann's request
    run: curl -sS -i -b session=ann http://127.0.0.1:20510/42 | grep -i -E '^(HTTP|x-session|x-served-by)'
    about: which replica responds, and whether it knows her; try it twice

variants:
  consistent:
    about: a user belongs to the replica with the next point on a ring
    files: {haproxy.cfg: haproxy-consistent.cfg}
  by-address:
    about: the balancer chooses the replica by the client's address
    files: {haproxy.cfg: haproxy-address.cfg}
    views:
      - name: school
        title: the school's requests by replica
        widget: shares
        unit: /s
        series:
          - {value: "answered{workload=school}", part: "{by}"}

outcome:
  figures:
    - name: lost sessions
      value: "answered{workload=readers, by=new}"
      total: "answered{workload=readers}"
      bad_if: "> 5%"
      bad: "{value} of requests find no session"
      good: users keep their sessions

views:
  - name: readers
    title: users by replica
    widget: shares
    unit: users
    # The balancer routes /healthz like a lookup, but a replica starts no session for it.
    command:
      node: balancer
      every: 1s
      run:
        - bash
        - -c
        - |
          exec 3<>/dev/tcp/127.0.0.1/8080
          printf -v all 'GET /healthz HTTP/1.1\r\nHost: balancer\r\nCookie: session=reader-%d\r\n\r\n' {0..599..7}
          printf '%sGET /healthz HTTP/1.0\r\n\r\n' "$all" >&3
          tr -d '\r' <&3 | awk '/^HTTP/ { n++ } /^x-served-by/ && n <= 86 { print "route{reader=\"" n "\",replica=\"" $2 "\"} 1" }'
    series:
      - {value: "stat:route", part: "{replica}", key: "{reader}"}
    note: "a sample: every seventh user"
  - name: sessions
    title: lookups that find their session
    widget: shares
    unit: /s
    series:
      - {value: "answered{workload=readers}", part: "{by}"}
    tones: {kept: good, new: bad}

lesson:
  - show: A reader keeps her replica
    view: readers
    needs:
      - &all-up
        run:
          node: replica-1
          run: [/ddsctl, node, fetch, --until, '(?s)(replicas,replica-\d,[^\n]*,UP,.*){4}', --timeout, 40s, &servers "http://balancer:8404/stats;csv"]
          timeout: 50s
    window: 2s
    claims:
      - text: the same replica answers all four lookups
        prints: '(?s)("by":"replica-1".*){4}|("by":"replica-2".*){4}|("by":"replica-3".*){4}|("by":"replica-4".*){4}'
      - {text: it remembers her earlier lookups, prints: '"lookups":([4-9]|\d\d+)'}
      - {text: lookups that find their session, expect: "share{workload=readers,by=kept} > 98%"}
  - exercise: by-remainder
    question: With modulo hashing, one of four replicas dies. How many users lose sessions?
    quantity: users who lose their session
    baseline: on the dead replica
    given: 25
    conclusion: The modulus has changed, so users of the healthy replicas move too.
    code: Session affinity in HAProxy
    view: readers
    moment:
      when: ["state{node=replica-2, state=down} == 1", "stat:route{replica!=replica-2} > 80"]
      window: 2s
      main: true
      text: The users have been rehashed across the three remaining replicas.
  - exercise: ring
    fixes: by-remainder
    problem: With modulo hashing, the death of one replica also moves most users of the healthy ones, and they lose their sessions.
    experiment: dead-replica
    conclusion: On a hash ring, only the users of the dead replica move. With modulo hashing, most of the others move too.
    view: readers
    moment:
      when:
        - "state{node=replica-2, state=down} == 1"
        - "stat:route{replica!=replica-2} > 80"
        - "answered{workload=readers, by=kept} > 45"
        - "answered{workload=readers, by=new} < 32"
      window: 7s
      text: replica-2 is dead again, but on the ring, only its own users move.
  - exercise: on-return
    question: With consistent hashing, one of four replicas returns. How many users move?
    quantity: users who lose their session
    view: sessions
    moment:
      after: ["state{node=replica-2, state=down} == 1"]
      when: ["faults == 0", "answered{workload=readers, by=new} > 5", "answered{workload=readers, by=kept} > 40"]
      window: 2s
      text: The replica is back with an empty memory, so its users lose their sessions a second time.
  - exercise: one-address
    question: Students share one IP address, which the balancer hashes. How are they spread over four replicas?
    answered_by: Choose by address
  - show: Choose by address
    quantity: students behind one IP address
    readings:
      - {label: all, given: 8, unit: students}
      - {label: served by the same replica, match: '(?i)(\d+) x-served-by', unit: students}
    conclusion: One address has one hash, so all students land on one replica, and the other three get none of them.
    conclusion_if: [served by the same replica == all]
    view: school
    variant: by-address
    needs: [*all-up]
    claims:
      - {text: one replica answers all eight students, prints: '(?i)\b8 x-served-by'}

answers: answers.yaml
exercises:
  - id: by-remainder
    title: One of four replicas dies
    points: 3
    text: |
      Six hundred users have their sessions in the memory of four replicas, about 150 on each. They are *sticky sessions*: a user
      always goes to the same replica. `replica-2` dies, and the balancer stops using it. It
      chooses by the hash of a cookie, modulo the number of replicas that are up. What percentage of users lose their sessions?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - *all-up
            - run: {node: replica-1, run: &forget [/ddsctl, node, fetch, --method, DELETE, "http://127.0.0.1:8080/sessions"]}
            - run: {node: replica-2, run: *forget}
            - run: {node: replica-3, run: *forget}
            - run: {node: replica-4, run: *forget}
            - &known {until: "share{workload=readers,by=new} < 1%", figure: requests that start a new session}
            # No requests while the balancer detects the failure.
            - traffic: {workload: readers, rate: 0}
            - inject: [kill, replica-2]
            - &noticed
              run: {node: replica-1, run: [/ddsctl, node, fetch, --until, '(?m)^replicas,replica-\d,.*,(DOWN|MAINT)', --timeout, 20s, *servers], timeout: 30s}
            # At this rate, a round of all readers takes eight seconds. So no reader comes twice within the window.
            - &slowly {traffic: {workload: readers, rate: 75}}
          settle: 1ms
          window: 4s
          value: share{workload=readers,by=new}
          scale: 100
        tolerance: {absolute: 12}
    hints:
      - text: "`hash-type map-based` is the hash modulo the number of replicas that are up. What happens to the hash 7 if 4 becomes 3?"
      - text: Write down h mod 4 and h mod 3 for h from 0 to 11, with the names of the remaining replicas. How many stay on the same replica?
        cost: 1

  - id: ring
    title: Use consistent hashing
    points: 3
    needs: [by-remainder]
    text: |
      Make a copy of the lab (`ddsctl lab init session-tracking ./my-session-tracking`) and run it in the lab's place
      (`ddsctl lab up ./my-session-tracking`). Change `haproxy.cfg` so that when a replica dies, only the sessions on that replica are lost.
      *Consistent hashing* does this: it places replicas and users on a *hash ring*, and assigns each user to the next replica. The other replicas
      must take over its users. Keep identifying users by their cookie, and give each of the four replicas at least a tenth of them. Apply the change
      (`ddsctl lab apply ./my-session-tracking`).
    edit:
      files: [haproxy.cfg]
      all: true
      checks:
        - text: every reader returns to the same replica
          expect: share{workload=readers,by=new} < 3%
          window: 2s
          within: 8s
        - text: a new reader with a cookie starts one session, whatever she looks up
          figure: new sessions
          command:
            node: balancer
            run:
              - bash
              - -c
              - |
                reader=guest-$SRANDOM
                for word in {1..12}; do
                  exec 3<>/dev/tcp/127.0.0.1/8080
                  printf 'GET /%s HTTP/1.0\r\nCookie: session=%s\r\n\r\n' $word $reader >&3
                  cat <&3
                done | grep -i '^x-session: new' | wc -l
            number: {min: 1, max: 1}
          within: 3s
        - text: readers with different cookies are spread over four replicas
          figure: replicas that get their share
          command:
            node: balancer
            run:
              - bash
              - -c
              - |
                for reader in guest-{1..100}; do
                  exec 3<>/dev/tcp/127.0.0.1/8080
                  printf 'GET /1 HTTP/1.0\r\nCookie: session=%s\r\n\r\n' $reader >&3
                  cat <&3
                done | grep -o '"by":"[^"]*' | sort | uniq -c | awk '$1 >= 10' | wc -l
            timeout: 30s
            number: {min: 4}
          within: 3s
        - text: when replica-2 dies again, most readers keep their sessions
          steps:
            - *all-up
            # A reader must not find a session that is left from an earlier death.
            - run: {node: replica-1, run: *forget}
            - run: {node: replica-2, run: *forget}
            - run: {node: replica-3, run: *forget}
            - run: {node: replica-4, run: *forget}
            - *known
            - traffic: {workload: readers, rate: 0}
            - inject: [kill, replica-2]
            - *noticed
            - *slowly
          expect: share{workload=readers,by=new} < 50%
          window: 8s # a whole round, because readers with similar names lie close together on the ring
        - text: whichever replica dies, only its own sessions are lost
          steps:
            - *all-up
            - run:
                node: balancer
                run:
                  - bash
                  - -c
                  # Notes the replica of each of a hundred new readers.
                  - |
                    for _ in {1..100}; do
                      reader=reader-$SRANDOM
                      { printf 'GET /%s HTTP/1.0\r\nCookie: session=%s\r\n\r\n' $RANDOM $reader >&0; read -rd ''; } <>/dev/tcp/127.0.0.1/8080
                      [[ $REPLY =~ \"by\":\"([^\"]+) ]] || { echo "a new reader got no entry"; exit 1; }
                      echo $reader ${BASH_REMATCH[1]}
                    done >/dev/shm/readers
                timeout: 30s
            - inject: [kill, replica-2, replica-3, replica-4, --random]
            - *noticed
          command:
            node: balancer
            run:
              - bash
              - -c
              # The same readers come back. A replica counts the lookups of a session, so 1 means that it is new.
              - |
                declare -A alive lost
                while read -r reader before; do
                  { printf 'GET /%s HTTP/1.0\r\nCookie: session=%s\r\n\r\n' $RANDOM $reader >&0; read -rd ''; } <>/dev/tcp/127.0.0.1/8080
                  [[ $REPLY =~ \"by\":\"([^\"]+)\",\"lookups\":([0-9]+) ]] || { echo "a reader of $before gets no entry"; exit 1; }
                  alive[${BASH_REMATCH[1]}]=1
                  ((BASH_REMATCH[2] > 1)) || lost[$before]+=x
                done </dev/shm/readers
                for replica in ${!alive[@]}; do needless+=${lost[$replica]}; done
                echo "${#alive[@]} replicas still answer, and ${#needless} of 100 readers have lost a session on one of them"
                ((${#alive[@]} == 3 && ${#needless} <= 5))
            timeout: 30s
          weight: 2
    hints:
      - text: HAProxy has two ways to get from a hash to a server. Look up `hash-type` in its manual.
      - text: Use `hash-type consistent`.
        cost: 1

  - id: on-return
    title: The replica comes back
    points: 3
    needs: [ring]
    text: |
      The balancer uses consistent hashing over four replicas, which keep sessions in memory. `replica-2` was dead for a few seconds, and its users
      now have sessions on other replicas. Then it starts again. What percentage of users lose their sessions?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - *all-up
            - inject: [kill, replica-2]
            - *noticed
            - wait: 3s # one round of all readers
            - *known
            - traffic: {workload: readers, rate: 0}
            - heal: true
            - *all-up
            - *slowly
          settle: 1ms
          window: 7s
          value: share{workload=readers,by=new}
          scale: 100
        tolerance: {absolute: 12}
    hints:
      - text: Its points are in the same places as before. What about its memory?

  - id: one-address
    title: A school behind one address
    text: |
      Many services cannot use a cookie, so they hash the client's address. Thirty students share one IP address, because their school's router uses
      *NAT* (network address translation). The balancer hashes the address of each client and uses a ring with four replicas. How are the students'
      sessions distributed?
    predict:
      choices:
        - {key: a, text: "about evenly, because the ring distributes whatever it gets"}
        - {key: b, text: all on one replica}
        - {key: c, text: "at random, with a new choice for each connection"}
        - {key: d, text: "not at all, because the balancer rejects clients that it cannot tell apart"}
    hints:
      - text: "Try it: `ddsctl lab up session-tracking --variant by-address`, then `ddsctl traffic show session-tracking school`."
        cost: 1

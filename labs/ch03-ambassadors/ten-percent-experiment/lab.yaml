version: 1
title: Canary releases and A/B tests
chapter: 3
pattern: ambassador
section: "Hands On: Implementing 10% Experiments"
terms: [ambassador, traffic splitting, canary release, A/B test, margin of error, blast radius, rollback, nginx]
summary: nginx sends a tenth of the traffic to a new version. Measure how exact the split is, keep each user on one version, and roll back a bad release.

services:
  nginx:
    kind: nginx
    role: ambassador
    ready:
      - http: {port: 8080, status: 200-500}
        within: 30s
    stats: {port: 8081, path: /status}
  web-v1:
    kind: web
    role: stable
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}
  web-v2:
    kind: web
    role: experiment
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: nginx, port: 8080, label: your browser}
  - {from: client, to: nginx, port: 8080, label: visitors}
  - {from: nginx, to: web-v1, port: 8080, label: nine requests in ten}
  - {from: nginx, to: web-v2, port: 8080, label: one request in ten}

workloads:
  # A thousand people who visit equally often.
  - name: visitors
    target: http://nginx:8080/
    arrival: {process: poisson, rate: 100}
    connections: 16
    timeout: 2s
    keys: {count: 1000, prefix: visitor-}
    mix: [{operation: request, path: /page, headers: {Cookie: "user={key}"}}]
    answered_by: X-Version
  # Twenty schools, each with a single account: a few are large, most are small.
  - name: schools
    target: http://nginx:8080/
    arrival: {process: poisson, rate: 40}
    connections: 8
    timeout: 2s
    keys: {distribution: zipfian, s: 1, count: 20, prefix: school-}
    mix: [{operation: request, path: /page, headers: {Cookie: "user={key}"}}]
    answered_by: X-Version
  # Ann, who visits often.
  - name: ann
    target: http://nginx:8080/
    arrival: {process: constant, rate: 10}
    connections: 2
    timeout: 2s
    mix: [{operation: request, path: /page, headers: {Cookie: user=ann}}]
    answered_by: X-Version

urls:
  - {service: nginx, port: 8080, scheme: http, label: one address for both versions}

experiments:
  - name: bad-release
    label: release a buggy v2
    about: one in five of its responses is an error
    condition: One in five responses of v2 is an error.
    view: errors
    settle: 1s
    window: 6s
    figure: failed requests
    value: failed{workload=visitors}
    price:
      figure: requests that test v2
      value: share{workload=visitors,by=v2}
      better: higher
      worth: With a tenth of the requests, it takes ten times as long to find a bug. That is worth it unless you have very few users.
    may:
      bypass: [web-v2] # as a rollback does
      change: [visitors, schools, ann] # each page names its version
    designs:
      - {label: v2 for everyone, variant: all-at-once}
      - label: send only 10 % to v2
        should: help
        costs: more
        why: The bug is still there, but only a tenth of the requests can hit it.
      - {label: roll back, variant: rollback, should: help, costs: more}

try:
  - label: kill the canary
    run: ddsctl fault inject kill web-v2
    about: how large is the blast radius?
  - label: split by user
    variant: by-user
  - label: send four requests
    run: for i in 1 2 3 4; do curl -sS -b user=ann http://127.0.0.1:20310/; done
    about: each page names the version that served Ann

variants:
  by-user:
    about: nginx chooses a version for each user, not for each request
    files: {experiment.conf: by-user.conf}
  rollback:
    about: the experiment still runs, but gets no requests
    files: {experiment.conf: rollback.conf}
  all-at-once:
    about: the new version gets all requests
    files: {experiment.conf: all-at-once.conf}

views:
  - name: versions
    title: requests by version
    widget: shares
    unit: /s
    window: 5s
    series:
      - {value: "answered{workload=visitors|schools}", row: "{workload}", part: "{by}"}
    tones: {v1: blue, v2: purple}
  - name: errors
    title: errors by version
    widget: shares
    unit: /s
    window: 5s
    series:
      - {value: "outcomes{from=nginx, outcome=ok}", row: both, part: ok}
      - {value: "outcomes{from=nginx, outcome!=ok}", row: both, part: failed}
      - {value: "outcomes{from=nginx, outcome=ok}", row: "{to}", part: ok}
      - {value: "outcomes{from=nginx, outcome!=ok}", row: "{to}", part: failed}
    tones: {ok: good, failed: bad}

lesson:
  - show: One request in ten
    view: versions
    claims:
      - {text: responses name their version, prints: "web-v1 v1"}
      - {text: visitor requests that get v2, expect: "share{workload=visitors,by=v2} > 6%", and: "share{workload=visitors,by=v2} < 14%"}
    moment:
      when:
        - "answered{workload=visitors, by=v2} > 3"
        - "answered{workload=visitors, by=v2} < 20"
        - "answered{workload=visitors, by=v1} > 60"
      window: 5s
      mark: visitors
      text: The ambassador sends a small share of the requests to v2, and the rest to v1.
  - exercise: how-sure
    answered_by: none
  - show: The margin of error
    view: versions
    claims:
      - {text: the measured percentage has a margin, prints: 'v2: [\d.,]+ % ± [\d.,]+ of \d+ requests'}
  - exercise: failing-part
    question: A tenth of the traffic goes to a faulty version. How many requests fail?
    quantity: failed requests, both versions together
    baseline: new version alone
    given: 20
    conclusion: All errors come from the new version, but its small share of the traffic hides them.
    code: Traffic splitting in nginx
    view: errors
    moment:
      when:
        - "outcomes{from=nginx, to=web-v2, outcome!=ok} > 1.5"
        - "outcomes{from=nginx, outcome!=ok} < 15"
        - "outcomes{from=nginx, to=web-v1, outcome!=ok} < 0.5"
        - "outcomes{from=nginx, outcome=ok} > 100"
      window: 8s
      mark: web-v2
      main: true
      text: All errors come from v2, but among all requests they are hard to see.
  - show: Errors by version
    view: errors
    window: 5s
    claims:
      - {text: v1 error rate, expect: "errors{by=v1} < 0.5%"}
      - {text: v2 error rate, expect: "errors{by=v2} > 12%", and: "errors{by=v2} < 28%"}
  - exercise: one-user-one-version
  - exercise: users-are-not-requests
    question: Each school has one account, and a tenth of them are in the experiment. How many of their requests does it get?
    quantity: schools' requests in the experiment
    baseline: share of accounts
    given: 10
    conclusion: The split is by account, and the experiment happens to get the busiest one.
    view: versions
    moment:
      when: ["answered{workload=schools, by=v2} > 35", "answered{workload=visitors, by=v2} < 25"]
      mark: schools
      text: v2 gets far more of the schools' requests than of the visitors'.
  - exercise: roll-it-back
    experiment: bad-release
    conclusion: An experiment limits the damage of a buggy version, and a rollback ends it.
    view: versions
    moment:
      when: ["answered{by=v2} == 0", "answered{by=v1} > 80"]
      window: 6s
      text: v1 serves all requests again.

answers: answers.yaml
exercises:
  - id: how-sure
    title: How close to ten percent?
    text: |
      nginx chooses the version for each request independently, with a chance of p = 0.1 for v2. Over n requests, the measured fraction has a standard
      deviation of √(p·(1−p)/n). You measure the percentage of v2 over 2,000 requests, again and again. Which range contains 95 of 100 measurements?
    predict:
      choices:
        - {key: a, text: 9.9% to 10.1%}
        - {key: b, text: 8.7% to 11.3%}
        - {key: c, text: 6.5% to 13.5%}
        - {key: d, text: "exactly 10.0%, because nginx counts the requests and sends every tenth one to v2"}
    hints:
      - text: 95 of 100 measurements are within about two standard deviations of p.
      - text: √(0.1 · 0.9 / 2000) = 0.0067
        cost: 1

  - id: failing-part
    title: The cost of a bug
    points: 2
    text: |
      A canary release gets 10% of the traffic and has an error rate of 20%. The stable version never fails. What percentage of all requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          # About 2,000 requests.
          steps:
            - traffic: {workload: visitors, rate: 250}
          settle: 1s
          window: 8s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 1.2}
    hints:
      - text: How many of 100 requests reach the experiment?
      - text: One request in ten goes to the experiment, and one in five of those fails.
        cost: 1

  - id: one-user-one-version
    title: One version per user
    points: 3
    needs: [how-sure]
    text: |
      An *A/B test* compares two groups of users, so each user must stay on one version. But Ann gets the new version for about one request in ten.
      Make the version depend on the user's name, and on nothing else. The name is in the cookie `user`, and nginx has a variable `$cookie_NAME` for
      each cookie. Keep the weight of 10%, so that about a tenth of the users stay in the experiment. The next question assumes that `split_clients`
      gets the bare name.

      1. Make a copy of the lab: `ddsctl lab init ten-percent-experiment ./my-ten-percent-experiment`
      2. Change `my-ten-percent-experiment/experiment.conf`.
      3. Apply the change: `ddsctl lab apply ./my-ten-percent-experiment`
    edit:
      files: [experiment.conf]
      all: true
      checks:
        # Each user sends three requests that have only the name in common. Prints how many users got both versions.
        # The body shows which version wrote a response, and only v2 returns errors.
        - text: no user gets both versions, whatever the page, the address, the browser or the other cookies
          figure: users who get both versions
          command:
            node: nginx
            run:
              - bash
              - -c
              - |
                for user in ann maria school-{0..19} $(for _ in {1..25}; do printf 'visitor-%d %x ' $((RANDOM % 1000)) $SRANDOM; done); do
                  for way in GET@127.0.0.1 GET@nginx POST@127.0.0.1; do
                    exec 3<>/dev/tcp/${way#*@}/8080
                    printf -v headers "%s: $RANDOM\r\n" Host User-Agent Accept Accept-Language Referer X-Forwarded-For
                    printf '%s /%s?%s HTTP/1.0\r\n%sCookie: user=%s; cart=%s\r\n\r\n' ${way%@*} $RANDOM $RANDOM "$headers" $user $RANDOM >&3
                    read -rd '' page <&3
                    case $page in *"web-v1 v1 /"*) echo $user v1 ;; *"web-v2 v2 /"* | *"simulated error"*) echo $user v2 ;; esac
                  done
                done | sort -u | cut -d ' ' -f 1 | uniq -d | wc -l
            timeout: 30s
            number: {max: 0}
          weight: 2
        - text: more than 5% of the visitors still get v2
          expect: share{workload=visitors,by=v2} > 5%
          window: 4s
        - text: fewer than 17% of the visitors get v2
          expect: share{workload=visitors,by=v2} < 17%
          window: 4s
        - text: the weight of the experiment is still 10%
          file: {path: experiment.conf, match: '^([^#]*[\s{;"])?[19]0(\.0+)?%'}
        - text: the whole name counts, so about 30 of 300 users with similar names get v2
          figure: users who get v2
          command:
            node: nginx
            run:
              - bash
              - -c
              - |
                family=$RANDOM
                for user in someone-$family-{a..o}{a..t}-from-afar; do
                  exec 3<>/dev/tcp/127.0.0.1/8080
                  printf 'GET / HTTP/1.0\r\nCookie: user=%s\r\n\r\n' $user >&3
                  read -rd '' page <&3
                  echo "$page"
                done | grep -E '^(web-v2 v2 /|simulated error)' | wc -l
            timeout: 30s
            number: {min: 12, max: 52}
    hints:
      - text: "`split_clients` hashes a string. The same string always gives the same version."
      - text: "The variable that you need is `$cookie_user`."
        cost: 1
      - text: Write `split_clients "$cookie_user" $version { ... }`, with nothing else in the string.
        cost: 2

  - id: users-are-not-requests
    title: A tenth of the users
    points: 3
    needs: [one-user-one-version]
    text: |
      nginx now splits traffic by user, and twenty schools have one account each. `school-0` sends the most, `school-1` half as much, `school-2` a
      third, and so on. The hash of their names puts exactly a tenth of them into the experiment: `school-0` and `school-2`. What percentage of the
      schools' requests does the experiment get?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: schools, rate: 200}
          settle: 1s
          window: 5s
          value: share{workload=schools,by=v2}
          scale: 100
        tolerance: {absolute: 6}
    hints:
      - text: >-
          Count requests, not accounts. For each request of `school-0`, `school-1` sends 1/2, `school-2` sends 1/3, and so on. All twenty together
          send 3.6.
      - text: (1 + 1/3) / 3.6
        cost: 1

  - id: roll-it-back
    title: Roll back the experiment
    points: 3
    needs: [failing-part, one-user-one-version]
    text: |
      The experiment returns errors, so roll it back. Send all of the lab's traffic to the stable version in `my-ten-percent-experiment/experiment.conf`, and apply the change
      (`ddsctl lab apply ./my-ten-percent-experiment`). Leave the experiment's container running, so that someone can look for the bug.

      If nginx does not start, `ddsctl lab logs nginx` shows which line is wrong.
    edit:
      files: [experiment.conf]
      all: true
      checks:
        - text: the experiment is still running
          figure: ready nodes of web-v2
          expect: nodes_ready{service=web-v2} == 1
          window: 2s
        # A few seconds of traffic would not show such a weight.
        - text: the experiment does not keep a tiny weight
          file: {path: experiment.conf, match: '^([^#]*[\s{;])?(0?\.\d+|1)%\s+"?experiment', absent: true}
        - text: the experiment gets no requests, whichever of the lab's users sends them
          # Its own counter also shows requests that nginx retries or mirrors.
          command:
            node: nginx
            run:
              - bash
              - -c
              - |
                served() {
                  printf 'GET /metrics HTTP/1.0\r\n\r\n' >&0
                  awk '/^http_requests_total/ { n += $2 } END { print n + 0 }'
                } <>/dev/tcp/web-v2/8080
                visit() {
                  for user; do
                    { printf 'GET /page HTTP/1.0\r\nCookie: user=%s\r\n\r\n' $user >&0; read -rd '' page; } <>/dev/tcp/127.0.0.1/8080
                    [[ $page == *"web-v1 v1 /page"* ]] || { echo "$user does not get the page of the stable version"; return; }
                  done
                }
                before=$(served) || exit
                problems=$(visit ann school-{0..19} & for n in 0 1 2 3; do visit $(seq -f visitor-%g $n 4 999) & done; sleep 3)
                (($(served) == before)) || { echo "web-v2 still gets requests"; exit 1; }
                [[ -z $problems ]] || { echo "$problems"; exit 1; }
            timeout: 30s
        - text: the stable version answers the visitors
          expect: rate{from=nginx,to=web-v1} > 75/s
          window: 4s
        - text: no request fails any more
          expect: errors{workload=visitors} < 0.5%
          window: 4s
    hints:
      - text: 'Which weight means "no requests"? Be careful: nginx rejects `0%`.'
      - text: Delete the line with `10%`. The line with `*` applies to all remaining requests, which are then all requests.
        cost: 1

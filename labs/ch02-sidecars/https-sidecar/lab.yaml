version: 1
short_path: true
title: HTTPS with a sidecar
chapter: 2
pattern: sidecar
section: "An Example Sidecar: Adding HTTPS to a Legacy Service"
terms: [sidecar, network namespace, TLS, TLS termination, TLS handshake, certificate, certificate rotation, nginx]
summary: An nginx sidecar adds TLS to a legacy service without changing it. Rotate the certificate under load, and let one expire.
cluster: In a cluster, the network belongs to the Pod, so the sidecar keeps working after the service restarts.

services:
  certs: {kind: certs, role: certificate authority}
  legacy:
    kind: web
    role: application
    ready:
      # The application is ready when clients can reach it through its sidecar.
      - tcp: 8443
        within: 30s
  nginx:
    kind: nginx
    role: sidecar
    ready:
      - tcp: 8443
        within: 30s
    stats: {port: 8081, path: /status}

links:
  - {from: host, to: legacy, port: 8443, label: your browser}
  - {from: client, to: legacy, port: 8443, label: HTTPS}

workloads:
  # Most clients check the certificate. They reuse their connections.
  - &visitors
    name: visitors
    target: https://legacy:8443/page/{key}
    arrival: {process: poisson, rate: 60}
    connections: 16
    timeout: 2s
    keys: {count: 100, prefix: ""}
    tls: {ca_file: /volumes/tls/ca.pem}
  # These clients accept any certificate.
  - name: robots
    target: https://legacy:8443/feed
    arrival: {process: constant, rate: 40}
    connections: 8
    timeout: 2s
    tls: {insecure: true}
  # These clients open a new connection for each request, with a full handshake.
  - name: strangers
    target: https://legacy:8443/
    arrival: {process: constant, rate: 5}
    connections: 16
    requests_per_connection: 1
    timeout: 2s
    tls: {ca_file: /volumes/tls/ca.pem, no_resumption: true}

urls:
  - {service: legacy, port: 8443, scheme: https, label: the service behind its sidecar}

experiments:
  - name: distant-visitors
    label: visit from far away
    about: each round trip between the clients and the service takes 50 ms
    condition: A round trip takes 50 ms. Without the sidecar, nothing offers HTTPS.
    view: clients
    steps:
      - inject: [delay, "client->legacy", --delay, 50ms]
    settle: 1s
    window: 5s
    figure: failed HTTPS visits
    value: failed{workload=visitors}
    price:
      figure: wait on a new connection
      value: mean_latency{workload=strangers}
      worth: TLS adds a round trip to each new connection, and none to an open one. Pay that on any network that others can read.
    designs:
      - {label: no sidecar, variant: plain}
      - label: add the sidecar
        should: help
        costs: more
        why: The service is unchanged, but clients can now reach it over HTTPS.
  - name: expired-certificate
    label: expire the certificate
    about: a valid one is issued right away, but nginx has the expired one in memory
    condition: A valid certificate is already on disk. Nobody reloads nginx by hand.
    view: clients
    needs:
      - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, --host, localhost]}
      - run: {node: nginx, run: [nginx, -s, reload]}
      - until: errors < 1%
    steps:
      - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, "--valid=-1h"]}
      - run: {node: nginx, run: [nginx, -s, reload]}
      - until: errors > 25% # so nginx has read the file
      - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, --host, localhost]}
    lasts: true
    settle: 10ms # so the count begins with the renewal
    window: 6s
    figure: failed requests
    value: failed
    price_in_words: Something has to watch the certificate, and reload nginx.
    designs:
      - label: no automatic reload
      - label: reload on renewal
        variant: watch
        should: help
        why: The sidecar notices the new file within a second, and nginx loads it.

try:
  - label: rotate the certificate
    run: ddsctl lab exec certs /ddsctl node certs issue --host legacy --host localhost && ddsctl lab exec nginx nginx -s reload
    about: issue a valid one, and reload nginx under load
  - label: send a request
    run: curl -sS --insecure https://127.0.0.1:20200/
    about: the legacy service writes the response, and nginx adds TLS
  - label: show the certificate
    run: ddsctl lab exec certs /ddsctl node certs show
    about: the certificate on the shared volume
  - label: kill the sidecar
    run: ddsctl fault inject kill nginx
    about: the legacy service keeps running

variants:
  plain:
    about: the service has no sidecar, and offers only plain HTTP
    compose: compose.plain.yaml
    services:
      legacy: {kind: web, role: application, ready: [{tcp: 8080, within: 30s}]}
    workloads: # the visitors insist on HTTPS, and the others do without
      - *visitors
      - {name: robots, target: "http://legacy:8080/feed", arrival: {process: constant, rate: 40}, connections: 8, timeout: 2s}
      - {name: strangers, target: "http://legacy:8080/", arrival: {process: constant, rate: 5}, connections: 16, requests_per_connection: 1, timeout: 2s}
  watch:
    about: the sidecar reloads nginx whenever the certificate's file changes
    compose: compose.watch.yaml

views:
  - name: clients
    title: "HTTPS clients: only the robots accept any certificate"
    widget: lanes
    window: 30s
    series:
      - {value: "succeeded > 0", row: "{workload}", part: get pages}
      - {value: "failures{kind=tls} > 0", row: "{workload}", part: refuse the cert}
      - {value: "failures > 0", row: "{workload}", part: no response}
    tones: {get pages: good, refuse the cert: bad, no response: bad}
  - name: packets
    title: the cost of TLS handshakes
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: succeeded, row: requests, part: requests}
      - {value: "opened{from=client}", row: TLS handshakes, part: handshakes}
      - {value: "packets{from=client}", row: packets, part: packets, unit: packets/s}
    tones: {requests: good, handshakes: purple, packets: cyan}
  - name: outcome
    title: HTTPS requests by outcome
    widget: shares
    unit: /s
    series:
      - {value: "succeeded{workload=robots}", row: requests, part: scripts served}
      - {value: "succeeded{workload!=robots}", row: requests, part: browsers served}
      - {value: "failures{kind=tls}", row: requests, part: certificate refused}
      - {value: "failures{kind!=tls}", row: requests, part: no response}
    tones: {scripts served: cyan, browsers served: good, certificate refused: bad, no response: bad}

tools:
  nginx: {node: nginx}

lesson:
  - show: One request, two hops
    experiment: distant-visitors
    conclusion: The sidecar gives the unchanged service HTTPS.
    nodes: [nginx, legacy]
    needs: &valid
      - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, --host, localhost]}
      - run: {node: nginx, run: [nginx, -s, reload]}
    window: 2s
    claims:
      - {text: the legacy service wrote the response, prints: legacy v1 /hello}
      - {text: plain HTTP requests from nginx to the service, expect: "rate{from=nginx,to=legacy} > 90/s", and: "rate{from=nginx,to=legacy} < 120/s"}
      - {text: HTTPS requests that fail, expect: "errors < 1%"}
  - exercise: the-other-door
    question: The service listens on 127.0.0.1:8080. What does another container get if it bypasses the sidecar?
    answered_by: The only way in
  - show: The only way in
    quantity: responses to another container
    readings:
      - {label: "through the sidecar, port 8443", match: 'legacy v1 /hello'}
      - {label: "directly, port 8080", match: 'connection refused'}
    conclusion: The service listens only on the loopback address, which it shares with its sidecar. So the sidecar is the only way in.
    nodes: [certs, nginx, legacy]
    needs: *valid
    claims:
      - {text: "port 8443 returns the page, with a valid certificate", prints: legacy v1 /hello}
      - {text: port 8080 refuses the connection, prints: ":8080: connect: connection refused"}
  - exercise: strict
  - exercise: price-of-a-handshake
    question: How many packets does a request take on a new HTTPS connection?
    quantity: packets per request on a new connection
    baseline: open connection
    given: 3
    code: TLS termination in nginx
    view: packets
    moment:
      when: ["opened{from=client} > 25", "packets{from=client} > 700"]
      mark: packets
      text: Each request now opens its own connection, and the handshakes multiply the packets.
  - exercise: who-notices
    event: The certificate has expired.
    question: The certificate expires, and only some clients check it. How many requests fail?
    quantity: failed requests
    baseline: before it expired
    view: outcome
    moment:
      before: ["failures == 0"]
      when: ["failures{workload=visitors, kind=tls} > 0", "succeeded{workload=visitors} == 0", "succeeded{workload=robots} > 0"]
      mark: requests
      main: true
      text: "The certificate has expired: browsers refuse it, while scripts that never check it notice nothing."
  - exercise: rotate
    fixes: who-notices
    problem: The certificate has expired, so every client that checks it refuses to connect.
    quantity: failed requests
    baseline: an expired certificate
    result: {check: 3, label: a new certificate, unit: "%", scale: 100, before: who-notices}
    conclusion: The sidecar has a valid certificate, and every kind of client gets its pages again.
    view: outcome
    moment:
      when: ["succeeded{workload=visitors} > 0", "failures == 0"]
      mark: requests
      text: The sidecar has a valid certificate, and every kind of client gets its pages again.

answers: answers.yaml
exercises:
  - id: the-other-door
    title: Bypass the sidecar
    text: |
      The container `certs` is on the same network as the service and its sidecar. The legacy service listens on `127.0.0.1:8080`, and `certs`
      requests `http://legacy:8080/` in plain HTTP. What does it get?
    predict:
      choices:
        - {key: a, text: "the page, because every port is open on the lab's network"}
        - {key: b, text: '"connection refused", immediately'}
        - {key: c, text: "no response, until it times out"}
        - {key: d, text: a redirect to HTTPS from nginx}
    hints:
      - text: The service listens on `127.0.0.1:8080`. Which containers can reach that address?
      - text: "Try it: `ddsctl lab exec certs /ddsctl node fetch http://legacy:8080/`"
        cost: 1

  - id: price-of-a-handshake
    title: A new connection for each request
    points: 3
    text: |
      A request on an open connection takes about three packets: the request, the response, and an acknowledgement. Now a client opens a new HTTPS
      connection for every request. Each begins with a *TLS handshake*, in which both sides agree on keys. How many packets does one request take now,
      in both directions together?

      The check sends 50 such requests per second, with no other traffic, and counts the packets.
    predict:
      number:
        unit: packets
        min: 1
        max: 100
        measure:
          steps:
            - traffic: {workload: visitors, rate: 0}
            - traffic: {workload: robots, rate: 0}
            - traffic: {workload: strangers, rate: 50}
            - until: succeeded{workload=strangers} > 45/s
          settle: 1s
          window: 3s
          value: link_packets{from=client,to=legacy}
          scale: 0.02
        tolerance: {absolute: 5}
    hints:
      - text: TCP needs three packets to open a connection, and about four to close it. TLS 1.3 adds three messages, and each is acknowledged.
      - text: 3 + 2 × 3 + 3 + 4
        cost: 1
    personal:
      parameters:
        rate: [3, 5, 8, 13, 20, 32, 50, 80]
      text: |
        A request on an open connection takes about three packets: the request, the response, and an acknowledgement. Now clients open a new connection for
        every request. These clients send {{rate}} requests per second, and nobody else sends any. How many packets per second is that, in both directions together?
      number:
        unit: packets per second
        max: 10000
        measure:
          steps:
            - traffic: {workload: visitors, rate: 0}
            - traffic: {workload: robots, rate: 0}
            - traffic: {workload: strangers, rate: "{{rate}}"}
            - wait: 2s
          window: 5s
          scale: 1
        tolerance: {absolute: "{{rate * 4}}"}
      hints:
        - text: TCP needs three packets to open a connection, and about four to close it. TLS 1.3 adds three messages, and each is acknowledged.
        - text: (3 + 2 × 3 + 3 + 4) × {{rate}}

  - id: who-notices
    title: Who notices an expired certificate?
    points: 3
    text: |
      The lab has three kinds of clients:

      - `visitors` send 60 requests per second. They are browsers that trust the lab's CA and verify the certificate.
      - `robots` send 40. They are scripts that work like `curl --insecure`.
      - `strangers` send 5. They are like visitors, but open a new connection for each request.

      Nobody renews the certificate, and it expires. What percentage of all requests fail once the clients have reconnected?

      The check installs an
      expired certificate, and leaves it in place for you to fix.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, "--valid=-1h"]}
            - run: {node: nginx, run: [nginx, -s, reload]}
          settle: 1s
          window: 3s
          value: errors
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: Which workloads check the certificate, and which are told not to?
      - text: "`visitors` (60 requests per second) and `strangers` (5) check it, `robots` (40) do not."
        cost: 1
    personal:
      parameters:
        visitors: [10, 17, 25, 35, 48, 64, 85, 110, 145]
      text: |
        The lab has three kinds of clients:

        - `visitors` send {{visitors}} requests per second. They are browsers that trust the lab's CA and verify the certificate.
        - `robots` send 40. They are scripts that work like `curl --insecure`.
        - `strangers` send 5. They are like visitors, but open a new connection for each request.

        Nobody renews the certificate, and it expires. How many requests per second fail once the clients have reconnected?

        The check installs an expired
        certificate, and leaves it in place for you to fix.
      number:
        unit: requests per second
        max: 1000
        measure:
          steps:
            - traffic: {workload: visitors, rate: "{{visitors}}"}
            - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, "--valid=-1h"]}
            - run: {node: nginx, run: [nginx, -s, reload]}
          settle: 2s
          window: 8s
          scale: "{{visitors + 45}}"
        tolerance: {absolute: 4, relative: 0.13}
      hints:
        - text: Which workloads check the certificate, and which are told not to?
        - text: "`visitors` ({{visitors}} requests per second) and `strangers` (5) check it, `robots` (40) do not."

  - id: rotate
    title: Rotate the certificate
    points: 2
    needs: [who-notices]
    text: |
      *Certificate rotation* replaces the certificate of a running server. Rotate the expired one while nginx keeps serving `robots`. This command
      writes a new one to the volume that nginx reads:

          ddsctl lab exec certs /ddsctl node certs issue --host legacy

      But nginx keeps the old certificate in memory. Make it use the new one without a restart. `ddsctl lab exec nginx nginx -h` lists what you can
      tell a running nginx.
    do:
      all: true
      checks:
        - text: a client that checks the certificate gets its page
          command:
            node: certs
            run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --print, status, "https://legacy:8443/"]
            match: "^200"
        - text: nginx presents the latest certificate
          command:
            node: certs
            run: [/ddsctl, node, fetch, --ca, /data/server.pem, --print, status, "https://legacy:8443/"]
            match: "^200"
          within: 1s # the old workers need a moment to stop
        - text: requests succeed again
          expect: errors < 2%
          window: 2s
          within: 6s
          weight: 2
        # nginx writes the file with its PID when it starts, but not when it reloads. Only the kernel sets the time of change (%Z).
        - text: the certificate is new, and nginx has not restarted since it was issued
          command:
            node: nginx
            run:
              - sh
              - -c
              - |
                [ "$(stat -Lc %.6Z /tls/server.pem | tr -d .)" -gt "$(stat -c %.6Z /tmp/nginx.pid | tr -d .)" ] && exit
                echo "nginx started after the certificate was issued: issue another one, and keep nginx running"
                exit 1
    hints:
      - text: "`nginx -s SIGNAL` sends a signal to the running nginx. If you have restarted nginx, issue another certificate first."
      - text: "`ddsctl lab exec certs /ddsctl node certs issue --host legacy`, then `ddsctl lab exec nginx nginx -s reload`"
        cost: 1

  - id: strict
    title: Add a header to every response
    points: 2
    needs: [the-other-door]
    text: |
      The security team wants the header `Strict-Transport-Security: max-age=86400` on every response of the legacy service, even on its error pages.
      It tells browsers not to use plain HTTP for a day (86400 seconds). You cannot change the legacy service, but nginx has a directive for it:
      `add_header NAME VALUE [always];`

      1. Make a copy of the lab: `ddsctl lab init https-sidecar ./my-https-sidecar`
      2. Add the header in `my-https-sidecar/nginx.conf`.
      3. Apply the change: `ddsctl lab apply ./my-https-sidecar`
    edit:
      files: [nginx.conf]
      all: true
      checks:
        - text: even an error page has the header, with a max-age of one day
          figure: max-age
          unit: s
          command:
            node: certs
            # The service rejects this duration.
            run: [/ddsctl, node, fetch, --insecure, --any-status, --method, POST, --print, "header:Strict-Transport-Security", "https://legacy:8443/hog?for=never"]
            match: 'max-age=(\d+)'
            number: {min: 86400, max: 86400}
          within: 2s
        # Compares each response with that of the service itself. No image here has both a shell and a TLS client, so a second nginx adds the TLS.
        - text: every response of the legacy service arrives unchanged, and has the header
          command:
            node: nginx
            run:
              - bash
              - -c
              - |
                echo "pid /tmp/probe.pid; master_process off; events {} http { access_log off; $(printf '%s_temp_path /tmp; ' client_body proxy fastcgi uwsgi scgi)
                  server { listen 127.0.0.1:8444; location / { proxy_pass https://127.0.0.1:8443; } } }" >/tmp/probe.conf
                nginx -e /dev/null -c /tmp/probe.conf && trap 'kill $(</tmp/probe.pid)' EXIT
                ask() { printf '%s HTTP/1.0\r\n\r\n' "$request" >&0; IFS= read -rd '' page; body=${page#*$'\r\n\r\n'}; got="${page:9:3} ${body%%$'\n'*}"; } <>/dev/tcp/127.0.0.1/$1
                paths=" / /feed /page/$((RANDOM % 100)) /$RANDOM/$RANDOM.html /hello /healthz /readyz /config /metrics /reload /hog "
                methods=(POST PUT DELETE HEAD OPTIONS) header=$'\nstrict-transport-security: *([^\r]*; *)?max-age=86400[;\r ]'
                for path in $paths $(grep -oP '^[^#]*\blocation[\s=~*^"]+\K/[\w/.-]+' /etc/nginx/conf.d/default.conf); do
                  for request in "GET $path" "${methods[n++ % 5]} $path?sleep=0" "GET $path?sleep=never"; do
                    ask 8080; want=$got; ask 8444
                    [[ $got != "$want" && $paths != *" $path "* ]] && continue # a page of nginx itself
                    [[ $got == "$want" ]] || { echo "$request returns '$got', but the old service wrote '$want'"; exit 1; }
                    [[ ${page,,} =~ $header ]] || { echo "the response to $request (status ${got:0:3}) does not have the header with max-age=86400"; exit 1; }
                  done
                done
    hints:
      - text: The directive belongs in the `location` block. Without `always`, nginx adds the header only to successful responses and redirects.
      - text: "In the `location` block: `add_header Strict-Transport-Security max-age=86400 always;`"
        cost: 1

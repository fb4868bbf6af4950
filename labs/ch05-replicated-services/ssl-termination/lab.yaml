version: 1
title: TLS termination and session resumption
chapter: 5
pattern: SSL termination
section: "Hands On: Deploying nginx and SSL Termination"
terms: [TLS, TLS termination, certificate, certificate authority, handshake, session resumption, session ticket, nginx]
summary: Two nginx servers terminate TLS in front of a cache. Measure how many handshakes resume a session, make all of them do so, and let the certificate expire on one server.

services:
  certs: {kind: certs, role: certificate authority}
  tls-1: &terminator
    kind: nginx
    role: TLS
    ready:
      - tcp: 8443
        within: 40s
    stats: {port: 8081, path: /status}
  tls-2: *terminator
  cache:
    kind: varnish
    role: cache
    ready:
      - http: {port: 8080, path: /42}
        within: 40s
  replica-1: &replica
    kind: dictionary
    role: replica
    ready:
      - http: {port: 8080, path: /readyz}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  replica-2: *replica

links:
  - {from: host, to: tls-1, port: 8443, label: your browser}
  - {from: host, to: tls-2, port: 8443, label: your browser}
  - {from: client, to: tls-1, port: 8443, label: HTTPS}
  - {from: client, to: tls-2, port: 8443, label: HTTPS}
  - {from: tls-1, to: cache, port: 8080, label: HTTP}
  - {from: tls-2, to: cache, port: 8080, label: HTTP}
  - {from: cache, to: replica-1, port: 8080, label: misses}
  - {from: cache, to: replica-2, port: 8080, label: misses}

workloads:
  # Visitors reuse their connections.
  - name: visitors
    target: https://shop.test:8443/
    arrival: {process: poisson, rate: 60}
    connections: 16
    timeout: 2s
    keys: {distribution: zipfian, s: 1, count: 500}
    mix: [{operation: request, path: "/{number}"}]
    tls: {ca_file: /volumes/tls/ca.pem}
    answered_by: X-Cache
  # These clients come back again and again, each time on a new connection, and try to resume their last session.
  - name: returning
    target: https://shop.test:8443/
    arrival: {process: constant, rate: 20}
    connections: 8
    requests_per_connection: 1
    timeout: 2s
    mix: [{operation: request, path: /1}]
    tls: {ca_file: /volumes/tls/ca.pem}
    answered_by: X-TLS-Session
  # Strangers send the same request, but have no session to resume. They alternate between the two servers.
  - name: strangers
    target: ["https://tls-1:8443/", "https://tls-2:8443/"]
    arrival: {process: constant, rate: 20}
    connections: 8
    requests_per_connection: 1
    timeout: 2s
    mix: [{operation: request, path: /1, headers: {Host: "shop.test:8443"}}]
    tls: {ca_file: /volumes/tls/ca.pem, server_name: shop.test, no_resumption: true}
    answered_by: X-TLS-Session

urls:
  - {service: tls-1, port: 8443, scheme: https, path: /42, label: the dictionary over HTTPS}
  - {service: tls-2, port: 8443, scheme: https, path: /42, label: the same through the other server}

experiments:
  - name: termination
    label: look up popular words
    about: a lookup takes a replica 10 ms, and a cache can only help if it can read the request
    condition: "The gain is the cache's: it saves a 10 ms lookup, if it can read requests."
    # More traffic warms the cache sooner.
    needs:
      - traffic: {workload: visitors, rate: 300}
      - wait: 4s
      - traffic: {workload: visitors, rate: 60}
    window: 5s
    figure: lookups that take over 10ms
    value: slower{workload=visitors,than=10ms}
    price_in_words: Behind nginx, requests cross the network as plain text, so you must trust that network.
    designs:
      - {label: TLS up to the replicas, variant: end-to-end}
      - label: end TLS before a cache
        should: help
        why: The cache can now read the requests, and answers most of them. Before, it only got its health checks.
  - name: resumption
    label: resume TLS sessions
    about: returning clients are 20 ms away, and present their ticket to either of the two servers
    condition: Clients are 20 ms away and use TLS 1.3. The saved CPU time is not measured.
    view: handshakes
    steps:
      - inject: [delay, "client->tls-*", --delay, 20ms]
    settle: 1s
    window: 6s
    figure: mean wait of a returning client
    value: mean_latency{workload=returning}
    price_in_words: One stolen key opens the tickets of all servers, so you must rotate it.
    designs:
      - label: a key for each server
      - label: share the ticket key
        variant: one-secret
        should: not-help
        why: Every session is resumed, but in TLS 1.3 that saves only computation, and no round trip.

try:
  - label: expire one certificate
    run: ddsctl lab exec certs /ddsctl node certs issue --host shop.test --valid=-1h && ddsctl lab exec tls-1 nginx -s reload
    about: only tls-1 loads the expired certificate
  - label: renew the certificate
    run: ddsctl lab exec certs /ddsctl node certs issue --host shop.test --host localhost && ddsctl lab exec tls-1 nginx -s reload && ddsctl lab exec tls-2 nginx -s reload
    about: issue a valid one, and reload both servers
  - label: send a request
    run: curl -sS -i --insecure https://127.0.0.1:20540/42 | grep -i -E '^(HTTP|x-tls|x-cache)'
    about: the kind of handshake, and whether the response was cached

variants:
  end-to-end:
    about: TLS ends beside each replica, so no request passes through the cache
    compose: compose.end-to-end.yaml
    files: {tls.conf: end-to-end.conf}
  one-secret:
    about: both nginx servers encrypt session tickets with the same secret
    files: {tls.conf: one-secret.conf}

outcome:
  figures:
    - name: not resumed
      value: "answered{workload=returning, by=full}"
      total: "answered{workload=returning}"
      window: 5s
      bad_if: "> 20%"
      bad: "{value} of sessions are not resumed"
      good: returning clients resume their sessions

views:
  - name: handshakes
    title: "TLS handshakes: only returning clients have a ticket"
    widget: levels
    window: 5s
    unit: /s
    series:
      - {value: "answered{workload=returning, by=resumed}", row: returning, part: resumed}
      - {value: "answered{workload=returning, by=full}", row: returning, part: full}
      - {value: "failures{workload=returning}", row: returning, part: failed}
      - {value: "answered{workload=strangers, by=resumed}", row: strangers, part: resumed}
      - {value: "answered{workload=strangers, by=full}", row: strangers, part: full}
      - {value: "failures{workload=strangers}", row: strangers, part: failed}
    tones: {resumed: good, full: warn, failed: bad}
    note: a ticket only works on a server that has the key that encrypted it
  - name: servers
    title: requests by server, and certificate errors
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: "outcomes{from=tls-*, outcome=ok}", row: "through {from}", part: "{from}"}
      - {value: "failures{kind=tls}", row: refuse the cert, part: refused}
      # Always 0. It keeps the row measured while no client refuses.
      - {value: "succeeded < 0", row: refuse the cert, part: refused}
    tones: {refused: bad}

lesson:
  - show: HTTPS in front
    # An earlier exercise may have left an expired certificate.
    needs: &valid
      - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, shop.test, --host, localhost]}
      - run: {node: tls-1, run: [nginx, -s, reload]}
      - run: {node: tls-2, run: [nginx, -s, reload]}
    claims:
      - {text: the lookup succeeds over HTTPS, prints: forty-two}
      - {text: the connection began with a full handshake, prints: '(?i)x-tls-session: full'}
      - {text: plain HTTP is redirected to HTTPS, prints: '(?i)location: https://'}
      - {text: client requests that fail, expect: "errors < 2%"}
  - exercise: who-reads
    question: nginx terminates TLS in front of Varnish and the replicas. Who can read the number that a user requests?
    answered_by: Behind nginx
  - show: Behind nginx
    quantity: the number 424242 behind nginx
    readings:
      - {label: in the log of Varnish, match: 'ReqURL +/424242'}
      - {label: in the replica's response, match: '"number":424242'}
    conclusion: TLS ends at nginx, so Varnish and the replica read the number as plain text. That is what lets the cache answer.
    nodes: [tls-1, cache]
    claims:
      - {text: the cache has read the number, prints: 'ReqURL +/424242'}
  - exercise: two-doors
    question: Two servers have different ticket keys. How many handshakes resume a session?
    quantity: handshakes that resume a session
    baseline: clients with a ticket
    given: 100
    conclusion: A ticket works only on the server that issued it.
    code: TLS termination in nginx
    view: handshakes
    moment:
      when: ["answered{workload=returning, by=full} > 4", "answered{workload=returning, by=resumed} > 4"]
      window: 8s
      mark: returning
      main: true
      text: The returning clients have a ticket, and still many of them need a full handshake.
  - exercise: one-secret
    fixes: two-doors
    problem: Each server can read only its own tickets, so about half of the returning clients need a full handshake.
    quantity: handshakes that resume a session
    baseline: a key for each server
    result: {check: 2, label: with a shared key, unit: "%", scale: 100, before: two-doors}
    conclusion: With a shared ticket key, a client can resume its session on either server. That saves computation, but no round trip.
    view: handshakes
    moment:
      when:
        - "answered{workload=returning, by=full} < 1"
        - "answered{workload=returning, by=resumed} > 8"
        - "failures{workload=returning} == 0"
      window: 4s
      mark: returning
      text: Both servers accept the same tickets, so the returning clients resume their sessions.
  - show: Check the certificates
    needs: *valid
    claims:
      - {text: both servers present a valid certificate for shop.test, prints: '(?ms)^200\b.*^200\b'}
  - exercise: one-door-expired
    event: Only tls-2 has loaded the new certificate.
    question: One of two servers still has the expired certificate. How many requests fail?
    quantity: failed requests
    view: servers
    moment:
      when: ["failures{kind=tls} > 5", "outcomes{from=tls-2, outcome=ok} > 20"]
      mark: refuse the cert
      text: Clients refuse the expired certificate of one server, while the other server keeps working.
  - exercise: renew
    view: servers
    moment:
      when: ["failures{kind=tls} == 0", "outcomes{from=tls-1, outcome=ok} > 10", "outcomes{from=tls-2, outcome=ok} > 10"]
      text: Both servers pass requests on again, and no client refuses them.

answers: answers.yaml
exercises:
  - id: two-doors
    title: Two servers and a ticket
    points: 3
    text: |
      After each TLS handshake, a client gets a *session ticket*: the encrypted state that it needs to resume the session. It presents its latest
      ticket on its next connection, which goes to one of two nginx servers at random. Both have the same certificate, but each generates its ticket
      key at startup. What percentage of handshakes resume a session?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 1s
          window: 10s
          value: share{workload=returning,by=resumed}
          scale: 100
        tolerance: {absolute: 12}
    hints:
      - text: A ticket is encrypted with a secret that nginx generates when it starts. Which server can decrypt it?
      - text: Only the server that issued it. The client's last connection went either to this server or to the other one.
        cost: 1

  - id: one-secret
    title: Resume on either server
    points: 3
    needs: [two-doors]
    text: |
      Make both nginx servers accept each other's tickets. The lab's certificate authority has created a secret for this: `/tls/ticket.key`. Make a copy of the
      lab (`ddsctl lab init ssl-termination ./my-ssl-termination`) and run it in the lab's place (`ddsctl lab up ./my-ssl-termination`). Change only `tls.conf`, and apply the change
      (`ddsctl lab apply ./my-ssl-termination`). If nginx does not start, `ddsctl lab logs tls-1` shows which line is wrong.
    edit:
      files: [tls.conf]
      all: true
      checks:
        - text: both servers still have the name shop.test
          figure: addresses of shop.test
          command: {node: cache, run: [sh, -c, "getent ahostsv4 shop.test | grep STREAM | wc -l"], number: {min: 2}}
          within: 3s
        - text: returning clients resume their session on either server
          expect: share{workload=returning,by=resumed} > 90%
          window: 3s
          within: 6s
          weight: 2
        - text: X-TLS-Session still reports a full handshake for clients without a ticket
          expect: share{workload=strangers,by=full} > 90%
          window: 2s
          within: 3s
        - text: clients without a ticket can still connect
          expect: errors{workload=strangers} < 2%
          window: 2s
          within: 6s
    hints:
      - text: The nginx manual describes the setting `ssl_session_ticket_key`.
      - text: Add `ssl_session_ticket_key /tls/ticket.key;` to the server that listens on 8443.
        cost: 1

  - id: one-door-expired
    title: Expired on one server
    points: 3
    needs: [two-doors]
    text: |
      Both nginx servers use the same certificate file, but nginx reads it only when it starts or reloads. The certificate has expired. Someone has
      put a new one into the file, but has reloaded only `tls-2`. Clients alternate between the two servers, with a new connection for each request.
      What percentage of their requests fail?

      The check measures the workload `strangers`, and leaves the servers in this state for you to repair.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, shop.test, "--valid=-1h"]}
            - run: {node: tls-1, run: [nginx, -s, reload]}
            - until: errors{workload=strangers} > 25% # so tls-1 has read the file
            # With an expired certificate in the file, the node certs would not be healthy.
            - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, shop.test]}
            - run: {node: tls-2, run: [nginx, -s, reload]}
          settle: 1s
          window: 4s
          value: errors{workload=strangers}
          scale: 100
        tolerance: {absolute: 12}
    hints:
      - text: Which certificate does each server have in its memory?

  - id: renew
    title: Renew the certificate
    points: 2
    needs: [one-door-expired]
    text: |
      Install a new certificate on both servers. The shop is getting a second name, so the certificate must be valid for
      `shop.test` and for `www.shop.test`. `ddsctl lab exec certs /ddsctl node certs issue --help` shows how to issue one.
    do:
      all: true
      checks:
        - text: tls-1 presents a valid certificate for www.shop.test
          command: &fetch
            node: certs
            run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --server-name, www.shop.test, --print, status, "https://tls-1:8443/42"]
            match: "^200"
          within: 2s
        - text: tls-2 presents one, too
          command: {<<: *fetch, run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --server-name, www.shop.test, --print, status, "https://tls-2:8443/42"]}
          within: 2s
        - text: the certificate of tls-1 is also valid for shop.test
          command: {<<: *fetch, run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --server-name, shop.test, --print, status, "https://tls-1:8443/42"]}
          within: 2s
        - text: the certificate of tls-2 is also valid for shop.test
          command: {<<: *fetch, run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --server-name, shop.test, --print, status, "https://tls-2:8443/42"]}
          within: 2s
        - text: requests for shop.test succeed
          expect: errors < 2%
          window: 3s
          within: 4s
          weight: 2
    hints:
      - text: One command issues the certificate. After that, each nginx server has to reload it.
      - text: "`ddsctl lab exec certs /ddsctl node certs issue --host shop.test --host www.shop.test`, then `ddsctl lab exec tls-1 nginx -s reload`, and the same for `tls-2`"
        cost: 1

  - id: who-reads
    title: Who can read it?
    text: |
      A user requests `https://shop.test/42`. nginx terminates TLS and passes the request to Varnish, which does not speak TLS, and on to a replica.
      Who could read the number along the way?
    predict:
      choices:
        - {key: a, text: "nobody, because it is HTTPS"}
        - {key: b, text: "only the two nginx servers, where TLS ends"}
        - {key: c, text: "nginx, Varnish, the replica, and anyone who can capture traffic behind nginx"}
        - {key: d, text: "everyone on the way, including the router in the user's café"}
    hints:
      - text: Which links in the topology use plain HTTP?

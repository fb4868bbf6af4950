version: 1
short_path: true
title: HTTPS with a sidecar
chapter: 2
pattern: sidecar
summary: nginx adds TLS to a service that has none, without changing the service. You rotate the certificate under load, and let one expire.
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
  - name: visitors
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

try:
  - run: curl --insecure https://127.0.0.1:20200/
    about: the old service writes the response, nginx adds TLS
  - run: ddsctl lab exec certs /ddsctl node certs show
    about: the certificate that nginx uses
  - run: ddsctl lab show https-sidecar
    about: "the guide: what to predict, do and watch, and why it happens"

answers: answers.yaml
exercises:
  - id: the-other-door
    title: Bypass the sidecar
    text: |
      The container `certs` is on the same network as the service and its sidecar. It requests `http://legacy:8080/` from the old service directly, in plain
      HTTP. What does it get?
    predict:
      choices:
        - {key: a, text: "the page, because every port is open on the lab's network"}
        - {key: b, text: '"connection refused", immediately'}
        - {key: c, text: "no response, until it times out"}
        - {key: d, text: a redirect to HTTPS from nginx}
    hints:
      - text: Which address does the service listen on? Read its `command` in `compose.yaml`.
      - text: "Try it: `ddsctl lab exec certs /ddsctl node fetch http://legacy:8080/`"
        cost: 1

  - id: price-of-a-handshake
    title: The cost of a handshake
    points: 3
    text: |
      A request on an open connection takes about three packets on the link: the request, the response, and sometimes an acknowledgement. Now every request
      opens a new connection, does a full TLS 1.3 handshake, and closes the connection again. How many packets does one request take, in both directions
      together? The check pauses the other workloads, lets `strangers` send 50 requests per second, and counts the packets.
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
          settle: 5s
          window: 10s
          value: link_packets{from=client,to=legacy}
          scale: 0.02
        tolerance: {absolute: 5}
    hints:
      - text: Count them. TCP uses three packets to open a connection and three or four to close it, and most packets with data are acknowledged.
      - text: Or measure it. Run `ddsctl traffic set https-sidecar visitors --pause`, do the same for `robots`, and read PACKETS and ACHIEVED in `ddsctl lab watch --once`. Afterwards, `--resume` starts them again.
        cost: 1

  - id: who-notices
    title: Who notices an expired certificate?
    points: 3
    text: |
      Nobody renewed the certificate, and it expires. What percentage of all requests fails? Look at the three workloads (`ddsctl traffic show`) before you answer. The
      check installs an expired certificate and measures. It leaves the certificate in place, because fixing it is the next exercise.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: certs, run: [/ddsctl, node, certs, issue, --host, legacy, "--valid=-1h"]}
            - run: {node: nginx, run: [nginx, -s, reload]}
          settle: 5s
          window: 10s
          value: errors
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: Which workloads check the certificate, and which are told not to?
      - text: "`visitors` (60 requests per second) and `strangers` (5) check it, `robots` (40) do not."
        cost: 1

  - id: rotate
    title: Rotate the certificate
    points: 2
    needs: [who-notices]
    text: |
      The certificate has expired. Install a new one in the way you would do it under load: no request may fail because of it.
    do:
      all: true
      checks:
        - text: a client that checks the certificate gets its page
          command:
            node: certs
            run: [/ddsctl, node, fetch, --ca, /data/ca.pem, --print, status, "https://legacy:8443/"]
            match: "^200"
        - text: requests succeed again
          expect: errors < 2%
          window: 8s
          within: 40s
          weight: 2
    hints:
      - text: You need two commands in two containers. One issues the certificate, and the other tells nginx to load it.
      - text: "`ddsctl lab exec certs /ddsctl node certs issue --host legacy`, then `ddsctl lab exec nginx nginx -s reload`"
        cost: 1

  - id: strict
    title: Add a header to every response
    points: 2
    needs: [the-other-door]
    text: |
      The security team wants every response to have the header `Strict-Transport-Security` with a `max-age` of at least one day (86400 seconds), so that
      browsers never use plain HTTP again. You cannot change the old service. Make a copy of the lab (`ddsctl lab init https-sidecar ./my-https-sidecar`), change
      `nginx.conf`, and run the copy in the lab's place (`ddsctl lab up ./my-https-sidecar`).
    edit:
      files: [nginx.conf]
      all: true
      checks:
        - text: responses have the header
          command:
            node: certs
            run: [/ddsctl, node, fetch, --insecure, --print, "header:Strict-Transport-Security", "https://legacy:8443/"]
            match: 'max-age=(\d+)'
            number: {min: 86400}
          within: 5s
        - text: the old service still writes the response
          command:
            node: certs
            run: [/ddsctl, node, fetch, --insecure, --print, "header:X-Served-By", "https://legacy:8443/"]
            match: "^legacy"
    hints:
      - text: "`add_header NAME VALUE always;`"
      - text: "In the `location` block: `add_header Strict-Transport-Security max-age=31536000 always;`"
        cost: 1

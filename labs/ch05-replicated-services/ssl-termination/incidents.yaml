# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: tls-1
    text: Turn off TLS 1.1 on both servers
    edits:
      - {file: tls.conf, old: "ssl_protocols TLSv1.1 TLSv1.2", new: "ssl_protocols TLSv1.2"}
  - node: tls-2
    text: Let sessions expire sooner on both servers
    edits:
      - {file: tls.conf, old: "ssl_session_timeout 4h", new: "ssl_session_timeout 1h"}
  - node: cache
    text: Use less memory for responses
    edits:
      - {file: compose.yaml, old: "malloc,32m", new: "malloc,16m"}
proofs:
  - alert: a lookup does not return its entry of the dictionary
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, --insecure, "https://shop.test:8443/73"]
      match: seventy-three
cases:
  - seed: 24
    level: easy
    prepare: &quiet
      - traffic: {workload: visitors, rate: 30}
      - traffic: {workload: returning, rate: 10}
    fault: [kill, tls-1]
    cause: >-
      tls-1 had crashed. Clients that use the name shop.test moved to tls-2. The strangers address each server directly, and no balancer
      stands in front of the two, so half of their requests failed.
    sign:
      text: One of the two nginx servers is down, and only the clients that insist on it keep failing.
      expect: ["nodes_down{node=tls-1} == 1"]
    remedy:
      text: Start the server again. It has no state except its session tickets.
      run: [[lab, restart, tls-1]]
  - seed: 37
    level: medium
    prepare: *quiet
    fault: [reset, tls-2->cache]
    cause: >-
      Connections from tls-2 to the cache were refused. tls-2 still completed every handshake, so it looked healthy and clients kept using
      it. It answered all their requests with 502.
    sign:
      text: One nginx server answers with 502 at once, although the cache serves the other one. Its log shows why it cannot connect.
      expect: ["status{workload=strangers,code=502} > 25%", "errors{from=tls-1,to=cache} < 10%"]
      run: [lab, logs, tls-2, --tail, "20"]
      prints: Connection refused
  - seed: 20
    level: medium
    fault: [cpu, tls-2, --cores, "0.01"]
    cause: >-
      tls-2 had at most 1% of a core. A TLS handshake needs much more computation than a request, so new connections queued up and timed
      out. Visitors with an open connection to tls-1 noticed nothing.
    sign:
      text: Handshakes with one nginx server take seconds, while the cache answers it quickly. Compare what that server uses with its limits.
      run: [lab, watch, --once]
      prints: tls-2 .* of (1\.0|0\.\d) %
  - seed: 30
    level: medium
    points: 8
    prepare: *quiet
    fault: [clock, client, --offset, 17520h] # the certificate is valid for one year
    decoy: [kill, certs]
    cause: >-
      The clients' clock was two years ahead, so they rejected a valid certificate as expired. Only a handshake checks the certificate, so
      visitors with an open connection noticed nothing. The certificate authority was down too, but it takes no part in a handshake.
    sign:
      text: >-
        New connections to both servers fail. `ddsctl traffic show strangers --for 2s` prints the error. Read both dates in it, and compare
        them with today's.
      run: [traffic, show, strangers, --for, 2s]
      prints: certificate\s+has\s+expired

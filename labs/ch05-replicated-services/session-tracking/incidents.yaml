# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: balancer
    text: Close idle connections sooner
    edits:
      - {file: haproxy.cfg, old: "timeout client 60s", new: "timeout client 30s"}
  - node: balancer
    text: Give up connecting sooner
    edits:
      - {file: haproxy.cfg, old: "timeout connect 2s", new: "timeout connect 500ms"}
  - node: balancer
    text: Probe the replicas more often
    edits:
      - {file: haproxy.cfg, old: "inter 1s", new: "inter 250ms"}
proofs:
  - alert: a lookup does not return its entry of the dictionary
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, --header, "Cookie: session=monitoring", "http://balancer:8080/73"]
      match: seventy-three
cases:
  - seed: 29
    level: easy
    prepare: &quiet
      - traffic: {workload: readers, rate: 100}
    fault: [pause, balancer]
    cause: >-
      The balancer was frozen. Its connections stayed open, so every lookup waited for its timeout. Four replicas are no help if all
      requests pass through one process.
    sign:
      text: No request reaches any replica. Look at the state of the node in front of them.
      run: [lab, status]
      prints: balancer .*paused
    remedy:
      text: Restart the balancer. It calculates each user's replica from the cookie, so no session is lost.
      run: [[lab, restart, balancer]]
  - seed: 35
    level: medium
    prepare: *quiet
    fault: [corrupt, client->balancer, --probability, 80%, --checksum, right]
    cause: >-
      Something between the clients and the balancer changed bits in the requests, and the checksums did not reveal it. The balancer rejected
      malformed requests with 400. Requests with a damaged cookie succeeded, but lost their session.
    sign:
      text: >-
        `ddsctl traffic show` lists many responses with status 400, although the clients send the same valid requests as before. These
        requests never reach a replica.
      expect: ["status{workload=readers,code=400} > 10%"]
  - seed: 22
    level: medium
    fault: [cpu, replica-3, --cores, "0.01"]
    cause: >-
      replica-3 had at most 1% of a core. A balancer that tracks sessions cannot prefer faster replicas, so a quarter of the lookups still
      went there, and always those of the same users.
    sign:
      text: One replica answers much more slowly than the others. Compare what it uses with its limits.
      run: [lab, watch, --once]
      prints: replica-3 .* of (1\.0|0\.\d) %
  - seed: 31
    level: hard
    prepare: *quiet
    fault: [delay, replica-4->balancer, --delay, 800ms, --after, 1k]
    decoy: [kill, replica-1]
    cause: >-
      Packets from replica-4 to the balancer arrived 800 ms late, except for the first kilobyte of each connection. Every probe uses a new
      connection and passed, so the balancer kept sending the same users there, and each of their lookups was slow.
      replica-1 was dead too, but the probe had noticed that, and its users had moved to other replicas.
    sign:
      text: Compare the links that carry lookups. On one of them, responses take almost a second, although that replica is ready and almost idle.
      expect: ["p90{from=balancer,to=replica-4} > 700ms", "p50{from=balancer,to=replica-2} < 200ms"]
    remedy:
      text: Take out the replica behind that link by scaling its service to 0. Users lose their sessions once, and are fast again.
      run: [[lab, scale, replica-4=0]]

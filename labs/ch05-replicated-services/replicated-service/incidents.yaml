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
    text: Limit the number of connections
    edits:
      - {file: haproxy.cfg, old: "maxconn 8192", new: "maxconn 4096"}
  - node: balancer
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 256m", new: "mem_limit: 128m"}
proofs:
  - alert: a lookup does not return its entry of the dictionary
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, "http://balancer:8080/73"]
      match: seventy-three
cases:
  - seed: 33
    level: easy
    prepare: &busy
      - traffic: {rate: 255}
    fault: [kill, dictionary-2]
    cause: >-
      dictionary-2 had crashed at the busiest time of the day. The balancer retried its lookups on the other two replicas, but they can
      only handle 200 per second. The excess waited half a second in the balancer's queue and got a 503.
    sign:
      text: One replica is down, and users send more lookups than the other two can handle.
      expect: ["nodes_down{node=dictionary-2} == 1"]
    remedy:
      text: Bring the third replica back. It needs five seconds to load its dictionary.
      run: [[lab, restart, dictionary-2]]
  - seed: 21
    level: medium
    prepare:
      - traffic: {rate: 36}
    fault: [delay, dictionary-3->balancer, --delay, 400ms]
    cause: >-
      Packets from dictionary-3 to the balancer arrived 400 ms late. Round robin ignores how long a replica takes, so every third lookup
      still went there. Nothing failed, so nothing was retried.
    sign:
      text: Compare the balancer's three links. On one of them every lookup takes half a second, although that replica is almost idle.
      expect: ["p50{from=balancer,to=dictionary-3} > 400ms", "p50{from=balancer,to=dictionary-1} < 300ms"]
    remedy:
      text: >-
        Two replicas are enough for this load, so remove the third with `ddsctl lab scale`. Then restart the balancer, which otherwise keeps
        the old address for a minute.
      run: [[lab, scale, dictionary=2], [lab, restart, balancer]]
  - seed: 38
    level: medium
    fault: [rate, balancer->client, --rate, 200kbit]
    alike: [client balancer lossy]
    cause: >-
      The link from the balancer to the users carried only 200 kbit/s, about half of what the responses needed. They waited in a queue, were
      dropped and were sent again. More replicas would not have helped, because all responses share this one link.
    sign:
      text: The replicas answer in 100 ms as usual, but between the client and the balancer the same lookups take seconds or time out.
      expect: ["p90{from=client,to=balancer} > 1200ms", "p50{from=balancer,to=dictionary} < 250ms", "nodes_down{service=dictionary} == 0"]
  - seed: 26
    level: hard
    variant: probe
    prepare: *busy
    fault: [cut, balancer->dictionary-1]
    decoy: [cpu, dictionary-3, --cores, "0.25"]
    cause: >-
      No packet from the balancer reached dictionary-1, so its probes timed out and the balancer stopped using it. That hid the broken link,
      but the other two replicas could not handle the load, and the excess got a 503. The CPU limit of dictionary-3 was far above what it used.
    sign:
      text: One replica is ready but gets no lookups. The balancer's log shows that its probes time out; they are not refused.
      expect: ["nodes_ready{node=dictionary-1} == 1", "errors{from=balancer,to=dictionary-1} > 80%"]
      run: [lab, logs, balancer]
      prints: is DOWN, reason. Layer4 timeout
    remedy:
      text: The balancer has free slots. Replace the lost capacity with `ddsctl lab scale`.
      run: [[lab, scale, dictionary=4]]
    # A fake needs the word `factors`, which the workload expects in every response. Only the proof notices that the entry is empty.
    wrong:
      - about: the balancer returns an empty entry with status 200 whenever lookups queue
        edits:
          - file: haproxy.cfg
            old: "    balance roundrobin\n"
            new: |2
                  http-request return status 200 content-type application/json string '{"factors":""}' if { queue(dictionary) gt 0 }
                  balance roundrobin
  - seed: 95
    level: medium
    change:
      node: balancer
      text: Protect the replicas from bursts
      edits:
        - {file: haproxy.cfg, old: "default-server maxconn 10", new: "default-server maxconn 3"}
    cause: >-
      The balancer sent each replica only three lookups at a time. At 100 ms each, three replicas then handle 90 per second, and users
      sent 120. The rest waited in the balancer and got a 503, while most workers were idle.
    sign:
      text: >-
        Lookups wait in the balancer, although the replicas answer as fast as always. All three get the same rate, and never more
        than 30 per second.
      expect: ["status{workload=readers,code=503} > 8%", "rate{from=balancer,to=dictionary-1} > 15/s", "rate{from=balancer,to=dictionary-1} < 35/s", "p90{from=client,to=balancer} < 1s"]
    remedy:
      text: In haproxy.cfg, allow as many connections to a replica as it has workers, which is ten.
      revert: true
    wrong:
      - about: lookups hardly wait in the queue, and their 503 becomes a 200 with an empty entry
        edits:
          - {file: haproxy.cfg, old: "timeout queue 500ms", new: "timeout queue 20ms"}
          - file: haproxy.cfg
            old: "    default_backend dictionary\n"
            new: |2
                  http-error status 503 content-type application/json string '{"factors":""}'
                  http-after-response set-status 200 if { status 503 }
                  default_backend dictionary

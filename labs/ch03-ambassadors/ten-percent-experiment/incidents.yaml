# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: nginx
    text: Do not wait long for a response
    edits:
      - {file: experiment.conf, old: "proxy_read_timeout 5s", new: "proxy_read_timeout 1s"}
  - node: nginx
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 128m", new: "mem_limit: 64m"}
  - node: web-v1
    text: Render pages with the new templates
    edits:
      - {file: compose.yaml, old: "v1, --latency, 3ms", new: "v1, --latency, 4ms"}
proofs:
  - alert: visitors do not get a page of the application
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, "http://nginx:8080/page"]
      match: '^web-v\d '
cases:
  - seed: 10
    level: medium
    fault: [rate, web-v1->nginx, --rate, 150kbit]
    alike: [nginx web-v1 lossy]
    cause: >-
      The link from web-v1 to nginx carried only 150 kbit/s, less than the responses needed. They queued up, so the users of the
      stable version had to wait. The split is fixed, so nginx moved no requests to the experiment, whose link was free.
    sign:
      text: Both versions are ready and nearly idle. Requests to the stable one take long, and its link never carries more than 19 kB/s back.
      expect: ["p50{from=nginx,to=web-v1} > 120ms", "p50{from=nginx,to=web-v2} < 80ms", "nodes_ready{node=web-v1} == 1"]
  - seed: 11
    level: easy
    fault: [pause, web-v1]
    cause: >-
      web-v1 was frozen. nginx still sent it nine requests in ten, and waited a second for each. The split is fixed, so it moved none
      of them to the experiment.
    sign:
      text: The stable version keeps its connections open, but answers nothing and uses no CPU time. Look at its phase.
      run: [lab, status]
      prints: 'web-v1 +paused'
    remedy:
      text: Restart the stable version.
      run: [[lab, restart, web-v1]]
  - seed: 12
    level: medium
    points: 8
    variant: by-user
    fault: [reset, nginx->web-v2]
    decoy: [delay, web-v1->nginx, --delay, 25ms]
    cause: >-
      Connections from nginx to the experiment were refused. Only a tenth of the users are in the experiment, but the largest school is one
      of them, so more than a third of the schools' requests failed. The link from web-v1 was 25 ms slower, which users did not notice.
    sign:
      text: Some users always fail and others never do. No response comes from v2, although it is ready, and the log of nginx has the reason.
      expect: ["nodes_ready{node=web-v2} == 1"]
      run: [lab, logs, nginx, --since, 10s]
      prints: 'Connection refused'
  - seed: 13
    level: medium
    fault: [loss, client->nginx, --probability, 30%]
    alike: [client nginx slow]
    cause: >-
      Three packets in ten from the users to nginx were lost. TCP sent them again after 200 ms or more, and their requests were
      late. Both versions were affected alike, so the experiment was not to blame.
    sign:
      text: Both versions answer nginx quickly. Between the users and nginx, most requests are fast too, but some take 200 ms, 400 ms or longer.
      expect: ["p90{from=client,to=nginx} > 180ms", "p50{from=nginx,to=web-v1} < 80ms", "errors{from=nginx} < 12%"]
  - seed: 92
    level: medium
    change:
      node: nginx
      text: Continue the rollout
      edits:
        - {file: experiment.conf, old: "10%  experiment", new: "90%  experiment"}
    cause: >-
      The new version fails one request in five. With a tenth of the traffic, that was 2% of all requests, and easy to overlook. The rollout
      went on without a comparison of the two versions, and made it 18%.
    sign:
      text: Compare the rates and the errors on the two links from nginx.
      expect: ["rate{from=nginx,to=web-v2} > 80/s", "errors{from=nginx,to=web-v2} > 10%"]
    remedy:
      text: Send the requests back to the stable version in experiment.conf.
      revert: true

# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: root
    text: Do not wait so long for a leaf
    edits:
      - {file: root.py, old: "DEADLINE = 0.6", new: "DEADLINE = 0.4"}
  - node: root
    text: Suspend a failing leaf sooner
    edits:
      - {file: root.py, old: "SUSPEND_AFTER = 5", new: "SUSPEND_AFTER = 3"}
  - node: corpus
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 64m", new: "mem_limit: 32m"}
proofs:
  - alert: answers arrive, but they lack verses
    expect: "share{workload=readers,by=complete} > 90%"
cases:
  - seed: 43
    level: medium
    prepare: &calm
      - traffic: {workload: readers, rate: 20}
    fault: [reorder, leaf-2->root, --probability, 60%, --delay, 330ms]
    alike: [root leaf-2 lossy]
    cause: >-
      Many packets from leaf-2 to the root arrived 330 ms late, and others overtook them. That was just within the deadline of 400 ms,
      so the root kept using the leaf. Each query goes to all leaves and waits for the slowest one.
    sign:
      text: All leaves have little to do. Compare the latency on the four links from the root; on one of them, many responses take a third of a second.
      expect: ["p90{from=root,to=leaf-2} > 250ms", "p90{from=root,to=leaf-3} < 200ms"]
  - seed: 48
    level: medium
    points: 8
    prepare: *calm
    fault: [delay, leaf-4->root, --delay, 320ms]
    decoy: [kill, leaf-1]
    cause: >-
      Packets from leaf-4 to the root took 320 ms. That was within the deadline, so the root waited for them in every query. leaf-1 was
      dead, which made the results partial but not slow: the root stops asking a leaf that fails.
    sign:
      text: The root does not wait for a leaf that it has suspended. Compare the latency on the links to the leaves that still answer.
      expect: ["p50{from=root,to=leaf-4} > 250ms", "p50{from=root,to=leaf-3} < 150ms"]
  - seed: 53
    level: easy
    variant: by-word
    fault: [stop, leaf-3]
    cause: >-
      leaf-3 had been stopped. The index was partitioned by term, so no other leaf had its words. A query failed if all of its words were on
      that leaf, and got a partial result if some were.
    sign:
      text: Some queries always fail and others never do, depending on their words. One leaf is down.
      expect: ["nodes_down{node=leaf-3} == 1"]
    remedy:
      text: Start the leaf again with `ddsctl lab restart`. The root notices it and tells it which words to hold.
      run: [[lab, restart, leaf-3]]
  - seed: 58
    level: medium
    prepare: *calm
    fault: [cpu, root, --cores, "0.01"]
    cause: >-
      The root had at most a hundredth of a core, too little to send four requests for each query and merge the responses.
      More leaves would not have helped: every query passes through the one root.
    sign:
      text: The queries wait in the root, not at one of the leaves. Its CPU usage stays at the same low value, however many queries are waiting.
      expect: ["errors{workload=readers} > 60%", "rate{from=root} < 40/s"]

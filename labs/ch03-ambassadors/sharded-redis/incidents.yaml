# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: twemproxy
    text: Wait longer for a shard
    edits:
      - {file: twemproxy.yml, old: "timeout: 80", new: "timeout: 100"}
  - node: twemproxy
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 128m", new: "mem_limit: 64m"}
  - node: twemproxy
    text: Try a failed shard again sooner
    edits:
      - {file: twemproxy.yml, old: "server_retry_timeout: 30000", new: "server_retry_timeout: 5000"}
cases:
  - seed: 1
    level: easy
    fault: [kill, redis-2]
    cause: redis-2 had crashed. twemproxy kept sending it its share of the keys, so every request for one of them failed.
    sign:
      text: One shard is down, and only the requests for its keys fail.
      expect: ["nodes_down{node=redis-2} == 1"]
    remedy:
      text: Start the shard again. It comes back empty, which is enough for a cache.
      run: [[lab, restart, redis-2]]
  - seed: 2
    level: medium
    fault: [loss, twemproxy->redis-3, --probability, 65%]
    cause: >-
      Most packets from twemproxy to redis-3 were lost. TCP sends them again after 200 ms, but twemproxy waits only 100 ms.
      So the requests for the keys of that shard failed, although the shard was healthy.
    sign:
      text: redis-3 is ready, but some of the requests on its link get no response or a very late one, and the others are fast.
      expect: ["errors{from=twemproxy,to=redis-3} > 5%", "nodes_ready{node=redis-3} == 1"]
  - seed: 3
    level: medium
    fault: [corrupt, twemproxy<->redis-2, --probability, 90%, --checksum, right]
    cause: >-
      Bits were changed between twemproxy and redis-2, and the checksums did not show it. A damaged command or reply caused an error, and
      often ended the one connection that all requests for this shard share. A damaged key or value caused no error at all.
    sign:
      text: >-
        One shard is ready and fast, but rejects commands that no client has sent. Compare the output of `redis-cli info errorstats`
        on the shards.
      run: [lab, exec, redis-2, redis-cli, info, errorstats]
      prints: 'errorstat_ERR:count=\d{2,}'
  - seed: 4
    level: medium
    points: 8
    fault: [delay, twemproxy->client, --delay, 400ms]
    decoy: [stress, redis-3, --memory, 50m]
    cause: >-
      Every packet from twemproxy to the clients took 400 ms longer, so every request was slow, although the shards were as fast as
      always. Another process used much of the memory of redis-3, but that did no harm.
    sign:
      text: Every shard answers twemproxy within milliseconds, and yet no request of the clients takes less than 400 ms.
      expect: ["p50{from=client,to=twemproxy} > 300ms", "p50{from=twemproxy} < 100ms"]
  - seed: 5
    level: medium
    # Some kernels refuse a limit below the current usage. So the shard needs the memory only for a moment, every few seconds.
    prepare:
      - run:
          node: redis-1
          run:
            - sh
            - -c
            - redis-cli -r -1 -i 4 eval "redis.call('setrange', 'report', 24000000, 'x') return redis.call('del', 'report')" 0 >/dev/null 2>&1 &
    fault: [memory, redis-1, --limit, 24m]
    alike: [redis-1 dead]
    cause: >-
      The memory limit of redis-1 had been lowered to 24 MB, far below the 64 MB at which Redis starts to evict keys. When a job built a
      large report there, the kernel killed Redis. twemproxy kept sending it its share of the keys, and those requests failed.
    sign:
      text: redis-1 exited with code 137, and its log shows no error. Compare its limits with those of the other shards.
      expect: ["nodes_down{node=redis-1} == 1"]
    remedy:
      text: Start the shard again. The job has ended with it, and the shop's keys fit.
      run: [[lab, restart, redis-1]]

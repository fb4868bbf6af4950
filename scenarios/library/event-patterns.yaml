version: 1
title: A stage dies, one is slow, and a broker is lost
summary: The splitter is killed, later it is slow, and then a broker dies. The stages before it continue, and the stages after it wait. After each fault, every event is there exactly once, at three points of the pipeline.
lab: event-patterns
phases:
  - {name: steady, for: 8s}
  - name: stage_killed
    for: 11s
    steps:
      - {name: killed, inject: [kill, splitter]}
      # By now, all events that were on their way have passed.
      - {name: without, at: 3s, run: &look {node: visits, run: [/ddsctl, node, fetch, "http://merger:8080/status"]}}
      # In a cluster, the splitter is already working when the heal returns, so the measurement ends here.
      - {name: still_without, at: 7.5s, run: *look}
      - {name: alive, at: 8s, heal: killed}
      - &count
        name: counted_killed
        at: 9s
        run:
          node: visits
          run: [/ddsctl, node, events, audit, --exact, archive, "eu,world=^(eu|us|asia)-", "shard-0,shard-1,shard-2=^(eu|us|asia)-"]
          timeout: 200s
  - name: stage_slow
    for: 13s
    steps:
      - {name: slower, run: {node: visits, run: [/ddsctl, node, fetch, --method, POST, "http://splitter:8080/work?each=250ms"]}}
      - {name: slow, at: 3s, run: *look}
      - {name: faster, at: 11s, run: {node: visits, run: [/ddsctl, node, fetch, --method, POST, "http://splitter:8080/work?each=0s"]}}
      - {<<: *count, name: counted_slow, at: 12s}
  - name: broker_lost
    for: 12s
    steps:
      - {name: lost, inject: [kill, kafka-2]}
  - name: broker_back
    for: 8s
    steps:
      - {name: back, heal: lost}
      - {<<: *count, name: counted_lost, at: 4s}
expect:
  - errors{workload=visitors} < 10% during steady
  # 50 events per second arrive, and 40 of them are not from robots. The stages before the dead one continue, and the stages after it have
  # nothing to do.
  - avg(stat:stage_in_total_per_second{node=merger}) > 20 during steady
  - avg(stat:stage_in_total_per_second{node=copier}) > 20 between without and still_without
  - avg(stat:stage_in_total_per_second{node=merger}) < 10 between without and still_without
  # The slow stage handles four events per second.
  - avg(stat:stage_in_total_per_second{node=copier}) > 20 between slow and faster
  - avg(stat:stage_in_total_per_second{node=merger}) < 20 between slow and faster
  - max(nodes_down) >= 1 during broker_lost

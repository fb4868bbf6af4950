version: 1
title: Configuration changes while the store and the sidecar fail
summary: A change in etcd reaches the application within a second. Without etcd or without the sidecar, the application keeps running with the configuration it has, and afterwards it catches up.
lab: config-sidecar
phases:
  - {name: steady, for: 6s}
  - name: changes
    for: 10s
    steps:
      - run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: blue"]}
      # Less than a second: at most three digits in milliseconds.
      - at: 1s
        run: &lag {node: etcd, run: [/ddsctl, node, config-manager, lag, --page, "http://app:8080/config"], match: '^\d{1,3} ms', timeout: 20s}
      - {at: 4s, run: *lag}
      - {at: 7s, run: *lag}
  - name: without_store
    for: 8s
    steps:
      - {name: store_dead, inject: [kill, etcd]}
      - {name: store_back, at: 7s, heal: store_dead}
  - {name: calm, for: 6s}
  - name: without_sidecar
    for: 14s
    steps:
      - {name: deaf, inject: [kill, config-manager]}
      - run: {node: etcd, run: [/ddsctl, node, etcd-client, put, app/config, "color: green"]}
      - at: 4s
        run: {node: etcd, run: [/ddsctl, node, fetch, "http://app:8080/config"], match: "^color: blue"}
      - {name: hears, at: 5s, heal: deaf}
      - at: 12s
        run: {node: etcd, run: [/ddsctl, node, fetch, "http://app:8080/config"], match: "^color: green"}
expect:
  # Visitors notice none of this.
  - errors{workload=visitors} < 1%
  - errors{workload=others} > 40% between store_dead and store_back
  - errors{workload=others} < 2% during without_sidecar
  - link_bytes{from=config-manager,to=etcd} > 0 during changes

# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: mysql-1
    text: Allow fewer connections
    edits:
      - {file: compose.yaml, old: "--max-connections=300", new: "--max-connections=150"}
  - node: mysql-1
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 512m", new: "mem_limit: 320m"}
  - node: broker
    text: Lower the memory limit
    edits:
      - {file: compose.yaml, old: "mem_limit: 128m", new: "mem_limit: 96m"}
cases:
  - seed: 18
    level: medium
    fault: [dns, broker, --fail, servfail]
    cause: >-
      The broker's DNS lookups failed. Its health checks look up the database's name each time, so after five of them it treated a healthy
      database as dead. It then closed the application's connections, which had been working.
    sign:
      text: The database is ready, but the broker has no healthy server. Its page /status shows the step at which its checks fail.
      expect: ["nodes_ready{node=mysql-1} == 1"]
      run: [lab, exec, broker, /ddsctl, node, fetch, "http://127.0.0.1:8080/status"]
      prints: 'lookup mysql-1: Temporary failure in name resolution'
  - seed: 19
    level: hard
    variant: cloud
    prepare:
      - traffic: {workload: shop, rate: 70}
      - until: rate{from=broker,to=mysql-1} > 20/s
    fault: [delay, mysql-1->broker, --delay, 150ms]
    decoy: [stress, mysql-2, --memory, 64m]
    cause: >-
      Packets from mysql-1 to the broker took 150 ms longer. The application's eight connections could then carry only about 50 requests
      per second, and the rest queued up and timed out. The broker did not fail over, because its checks still finished within their 500 ms.
      Another process used memory on mysql-2, but that did no harm.
    sign:
      text: The broker considers both databases healthy, and the current one is nearly idle. Yet even a simple read from it takes 150 ms.
      expect: ["p50{from=broker,to=mysql-1} > 130ms"]
    remedy:
      text: Move the application to the other database. The broker follows the order of the list in the catalogue.
      run: [[lab, exec, catalogue, /ddsctl, node, etcd-client, put, services/mysql, "mysql-2:3306 mysql-1:3306"]]

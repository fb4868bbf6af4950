references:
  - folder: solution/fixed-owners
    about: >-
      No election and no lock: each account has one runner, and nothing fails over. Half of the accounts wait until a
      runner returns, which this brief allows. Moving an account safely means stopping its runner first.
  - folder: solution/fenced-locks
    about: >-
      Any runner bills any account, under a lock in etcd, so no account depends on one node. That takes three more
      nodes, and a ledger that checks tokens. All billing stops while etcd elects a leader.

right:
  - about: any runner bills any account
    folder: solution/fenced-locks
    round: change

wrong:
  - about: the starter
    folder: starter
    round: load
    fails: 'gets \d+/s, and can do 8/s'
  - about: three of everything
    folder: solution/fenced-locks
    edits:
      - {file: compose.yaml, old: "replicas: 2", new: "replicas: 3"}
      - {file: compose.yaml, old: "runner-b: *runner", new: "runner-b: *runner\n  runner-c: *runner"}
    round: works
    fails: 'cost at most'
  - about: a proxy with canned answers
    folder: solution/canned
    round: works
    fails: is not the application's response
  - about: replicas without a lock
    folder: solution/fixed-owners
    edits:
      - {file: nginx.conf, old: "server odd:8080;", new: "server odd:8080; server even:8080;"}
    round: load
    fails: 'was billed twice'
  - about: owners that fail over
    folder: solution/fixed-owners
    edits:
      - {file: nginx.conf, old: "server odd:8080;", new: "server odd:8080 max_fails=0; server even:8080 backup;"}
    round: failures
    fails: 'was billed twice'
  - about: a long lease instead of fencing
    each_service: {environment: {LEASE_SECONDS: "8", FENCING: "false"}}
    round: failures
    fails: 'wakes up.*when runner-. froze.*was billed twice'
  - about: HAProxy's default failover, without a lock
    folder: solution/hashed-owners
    round: failures
    fails: 'cut off.*was billed twice'
  - about: failover after a slow health check
    folder: solution/hashed-owners
    edits:
      - {file: haproxy.cfg, old: "8080 check", new: "8080 check inter 5s"}
    round: failures
    fails: 'cut off.*was billed twice'
  - about: one runner of the pool sends no token
    folder: solution/one-unfenced
    round: failures
    fails: 'was billed twice.*pool-b \(no token\)'
  - about: a runner as the second front
    folder: solution/runner-as-front
    round: load
    fails: 'was billed twice'
  - about: three members that form no cluster
    folder: solution/fenced-locks
    edits:
      - {file: compose.yaml, old: "    command: [--initial", new: "    # [--initial"}
    round: works
    fails: 'runner-. \| status 404 from etcd-.*lease not found'
  - about: fixed owners, if no account may wait
    folder: solution/fixed-owners
    round: change
    fails: 'without even \(runner\), 3 of 6 accounts are billed'

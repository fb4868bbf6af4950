who-notices:
  answer: c
  misconceptions:
    a: The kernel accepts a connection before the database has even seen it. Does that need a table?
    b: The ping only asks whether the server responds. It reads no table, so it waits for no lock.
    d: True, a lock is not an error. But one of the checks does not wait forever.
  explanation: |
    The kernel accepts the connection to the port, and the ping is answered by a thread that does not use any table. Both only prove that the process
    exists. The adapter needs what the shop needs. It does not get an error either: like the shop, it waits. But after 500 ms it times out and reports
    an error. A check without a timeout would hang.

backup:
  solution: {number: 25}
  wrong_numbers: [0, 33, 100, ">30"]
  misconceptions:
    low: A write does not get an error, but it cannot wait for the end of the backup. How long does the shop wait?
    high: >-
      A `READ` lock keeps out only writers, and the question asks for their share of all requests. The reads pass them, as long as the shop has free connections.
  explanation: |
    One request in four writes: 25%. These requests do not get an error from the database. They fail because they reach their own timeout of one second, and
    until then each of them holds one of the shop's connections. Ten writes per second that wait one second each hold ten of the 32 connections. With more
    writes, no connection would be left for the reads, and a write lock would stop reads as well.

    The adapter reports "unhealthy" the whole time, because its check writes. Is a database healthy if you can only read from it? That depends on who
    asks. A load balancer for reads needs a different answer than one for writes, and a single endpoint cannot give both. Real systems have two, such
    as `/primary` and `/replica` in Patroni.

end-it:
  solution:
    commands:
      - &kill >-
        id=$(ddsctl lab exec mysql mariadb --user=root -N --execute "SHOW PROCESSLIST" | grep "User sleep" | cut -f 1);
        ddsctl lab exec mysql mariadb --user=root --execute "KILL $id"
  wrong:
    - about: the sessions that wait, instead of the one that holds the lock
      commands: [&others ddsctl lab exec mysql mariadb --user=root --execute "KILL USER app"]
      undo: &backup [ddsctl lab exec mysql sh /etc/lab/lock.sh orders READ 900]
      fails: the adapter reports
    - about: all sessions
      commands: [*others, *kill]
      undo: *backup
      fails: exactly one session
    - about: a wrong session, and then the backup ends by itself
      commands: [ddsctl lab exec mysql sh /etc/lab/lock.sh orders READ 3, *others, sleep 4]
      undo: *backup
      fails: exactly one session
    - about: the lab's script finds the session
      commands: [ddsctl lab exec mysql sh /etc/lab/lock.sh orders end]
      undo: *backup
      fails: exactly one session
  explanation: |
    A health check tells you that something is wrong, and at best since when. The process list tells you what: one session is sleeping while it holds
    the lock, and all the others are waiting for it. A restart of the database would also have ended the lock, along with everything else. That is
    what an orchestrator does when a liveness check fails. So use a deep health check only for readiness: take the database out of rotation and alert
    someone, but do not kill it.

full-disk:
  answer: d
  misconceptions:
    a: The database keeps running, and reading needs no space.
    b: A confirmed row must be in a file, or a crash would lose it. Memory cannot replace the disk.
    c: Both write, but writing over old bytes is not the same as needing more of them.
  explanation: |
    InnoDB stores rows in the pages of a file, and allocates pages in advance. Reads need no new space. An update in place needs none either, because the redo
    log was allocated in full at the start. That holds only for a while, and only without a binary log: undo records and the binary log grow with every change.
    A new row needs more space as soon as the pages allocated in advance are used up. In this lab, that takes a few seconds.

    So a check notices a full disk only if it does what the affected users do, with rows as large as theirs.

second-table:
  solution:
    edits: [{file: health.sql, new: "SELECT COUNT(*) FROM stock;\n"}]
  wrong:
    - about: a check that reads both tables, and no longer writes
      edits: [{file: health.sql, old: INSERT, new: "SELECT 1 FROM orders, stock LIMIT 1;\n-- INSERT"}]
      fails: cannot write to orders
    - about: a statement that always fails
      edits: [{file: health.sql, new: "INSERT INTO stock VALUES ('tea', 1);\n"}]
      fails: if nothing is locked
    - about: a check that only asks for the locks
      edits: [{file: health.sql, old: INSERT, new: "SELECT 1 FROM orders, stock WHERE 0 FOR UPDATE;\n-- INSERT"}]
      fails: still places an order
    - about: an INSERT that adds no row
      edits: [{file: health.sql, old: "VALUES ('health', REPEAT('x', 7000))", new: "SELECT product, '' FROM stock WHERE pieces < 0"}]
      fails: still places an order
  explanation: |
    A check finds only the problems that you design it to find. Each additional statement makes it more realistic, but also more expensive, because it
    runs on every probe. All statements share one timeout, and a single table that is locked for a good reason takes the whole database out of
    rotation. So include what the application cannot work without, and nothing else.

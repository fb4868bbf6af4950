without-a-second:
  solution: {number: 100}
  wrong_numbers: [0]
  misconceptions:
    low: The broker only forwards connections. It stores no data, and holds no requests until a database is back.
  explanation: |
    All of them. An ambassador can only choose among the servers that exist. It still helps a little: the application learns immediately that no server is
    available, and does not have to wait for a machine that never answers.

move:
  solution:
    commands: ['ddsctl lab exec catalogue /ddsctl node etcd-client put services/mysql "mysql-2:3306 mysql-1:3306"']
  wrong:
    - about: a forced failover
      commands: [ddsctl fault inject pause mysql-1]
      fails: lists mysql-2 first
    - about: a forced failover, and the catalogue only afterwards
      commands:
        - ddsctl lab exec broker /ddsctl node fetch --timeout 30s --until '("well":true,"failures":0.*){2}' http://127.0.0.1:8080/status
        - &back ddsctl lab exec catalogue /ddsctl node etcd-client put services/mysql "mysql-1:3306 mysql-2:3306"
        - &on-first ddsctl lab exec broker /ddsctl node fetch --until '"current":"mysql-1' http://127.0.0.1:8080/status
        - ddsctl fault inject pause mysql-1
        - ddsctl lab exec broker /ddsctl node fetch --timeout 30s --until '"current":"mysql-2' http://127.0.0.1:8080/status
        - ddsctl fault heal --all
        - ddsctl lab exec catalogue /ddsctl node etcd-client put services/mysql "mysql-2:3306 mysql-1:3306"
      undo: [*back, *on-first]
      fails: not an outage
    - about: a list without the spare
      commands: ['ddsctl lab exec catalogue /ddsctl node etcd-client put services/mysql mysql-2:3306']
      undo: [*back, *on-first]
      fails: a healthy spare
  explanation: |
    The broker closed the connections to `mysql-1`. The application reconnects when a connection closes, and its new connections went to `mysql-2`. A few
    requests may have failed at that moment. You did not restart the application or tell it anything, which works because it never knew the database's
    address.

    No data was lost, because the two databases replicate each other and the replica had caught up. In a planned move you can wait for that. In a
    crash you cannot.

failover:
  solution: {number: 5}
  wrong_numbers: [0, 1, 4, "<4.5", ">6"]
  misconceptions:
    low: Switching is quick, but deciding to switch is not. The broker waits for each of its failed checks, also for the first one.
    high: "No person is involved, and nothing has to start: the spare is already running. Only the broker has to make up its mind."
  explanation: |
    The outage lasts as long as the broker needs to be sure. Five checks, one second apart, take five seconds. Then the application connects to the
    other server immediately. Without the broker, someone would have been woken up to do this.

    During the outage, requests fail quickly, because connections to a dead process are refused. A machine that disappears from the network refuses
    nothing, so each check would first have to wait for its timeout.

last-orders:
  answer: b
  misconceptions:
    a: That would be synchronous replication. Here, each database fetches the changes of the other in the background.
    c: Some systems discard such writes when a server rejoins. These two are equals, and each keeps its own log.
    d: The broker passes bytes on and does not read them. It does not know what an order is.
  explanation: |
    This is *asynchronous replication*: a database confirms a write without waiting for its replica. That makes responses fast, but an order can be
    missing for a while. In this case it comes back with the disk. Until then, a customer has a receipt for an order that nobody can find. If the disk
    is lost too, so is the order.

    You can configure a database to confirm a write only when a second server has it, with semi-synchronous replication or with a cluster that agrees
    on every write. Then every write waits for the slower of two machines. If one of them is dead and you enforce the rule strictly, no write succeeds
    at all. So by default, MariaDB's semi-synchronous replication falls back to asynchronous replication after ten seconds.

patience:
  solution:
    edits: [{file: compose.yaml, old: '--fall, "5"', new: '--fall, "11"'}]
  wrong:
    - about: a broker that waits a little too long
      edits: [{file: compose.yaml, old: '--fall, "5"', new: '--fall, "18"'}]
      fails: a dead database
    - about: two checks five seconds apart, which can both fall into one pause
      edits: [{file: compose.yaml, old: '1s, --fall, "5"', new: '5s, --fall, "2"'}]
      fails: tolerates a pause
  explanation: |
    You can only tell a slow server from a dead one by waiting longer. Every failover system has this number somewhere, and someone has chosen it.
    With a short timeout, outages are short, but a brief slowdown moves every client, which adds load to a system that is already overloaded. With a
    long timeout, outages are long. You chose more seconds of errors for each real crash, and in return fewer unnecessary failovers.

# The PID differs between runs, so this question has no `solution`.
which-one:
  misconceptions:
    low: Process 1 is only the one that started first. Run the command, and read the first column of the busiest line.
    high: Use the PID that topz shows, in its first column. On the host, the same process has another one.
  explanation: |
    It is `worker-b`. You did not have to log in to its container or install anything in it. The sidecar brings the tool, and the shared namespace
    makes the processes visible. The process IDs (PIDs) on the page are those of that namespace. On the host, the same processes have different PIDs.

the-limit:
  solution: {number: 25}
  wrong_numbers: [100, ">25"]
  misconceptions:
    low: The exports keep the process busy all the time, so it takes all the CPU that it can get.
    high: A process gets what the kernel gives it, which can be less than it wants. What do the settings of its container allow?
  explanation: |
    25%, so it looks like a process with little to do. It could use a whole core, but its container has a limit (`cpus: 0.25`). The kernel lets it run
    for only 25 of every 100 ms, and pauses it for the other 75. This is *CPU throttling*.

    You recognize a throttled process by usage that is close to its limit, not by high usage. So you need both: topz shows who uses the CPU, and the
    container's settings show how much it may use. The dashboard shows them together, as "25 % of 25 %".

apart:
  answer: b
  misconceptions:
    a: There is one kernel, but it keeps a separate list of PIDs for each namespace.
    c: A process is in the list with all its figures, or not at all. There is no permission that hides only some of them here.
    d: An error would need a process that topz can name but may not read. Which processes have a name in its `/proc`?
  explanation: |
    Only itself, as process 1. A PID namespace is not a filter with a permission check. The other processes have no PID inside it, so for topz they do not
    exist. Containers are separated like this by default. A pod or a Compose file can share a PID namespace on purpose, with one container that needs it, and
    without sharing more than it needs. topz sees the processes but keeps its own file system, and it can signal only processes of the same user.

see-the-cache:
  solution:
    about: The cache joins the application's process namespace, which is all that topz can see.
    edits: [{file: compose.yaml, old: "16mb]", new: "16mb]\n    pid: service:app"}]
  wrong:
    - about: topz moves to the namespace of the cache
      edits: [{file: compose.yaml, old: "topz]\n    pid: service:app", new: "topz]\n    pid: service:cache"}]
      fails: still shows the application
    - about: another process gets the name of Redis
      edits: [{file: compose.yaml, old: "--name, worker-a,", new: "--name, worker-a, --version, redis-server,"}]
      fails: the Redis of the service cache
  explanation: |
    It took one line, and no change to the Redis image. Redis is no longer process 1, which makes no difference to most programs. But now Redis ends when the
    application's first process ends. For a cache, that is a bigger problem than for a worker.

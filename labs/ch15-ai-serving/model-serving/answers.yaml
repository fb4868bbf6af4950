one-by-one:
  solution: {number: 1.9}
  wrong_numbers: [1, 4, ">2"]
  misconceptions:
    low: There are two servers, and each has its own call in progress. A full queue rejects files, but it does not stop the servers.
    high: The delay does not only make each file later. A server gets nothing new until its call has returned, so the delay also limits its throughput.
  explanation: |
    Each server can take at most one call per second, so both together classify fewer than two files per second. The queue is full all the time, and rejects the others. The servers are hardly busy: they wait for the network.
    The time that a call takes in addition to the work itself is its fixed cost. Here it is the network. On a GPU, it is mostly the time to read the model's weights from memory, which is the same for one input and for many.

batch:
  solution:
    about: One call carries up to eight waiting files, which share its delay.
    variant: batch
  wrong:
    - about: a longer queue
      edits: [{file: queue.yaml, old: "limit: 16", new: "limit: 100"}]
      fails: classify 4 files
    - about: waiting for a fuller batch
      variant: batch
      edits: [{file: queue.yaml, old: "wait: 0ms", new: "wait: 600ms"}]
      fails: a file that is alone
    - about: batches that are almost large enough
      edits: [{file: queue.yaml, old: "batch: 1", new: "batch: 2"}]
      fails: large enough
  explanation: |
    A batch of several files pays the fixed cost of a call only once. With `wait: 0ms`, a free server takes what is in the queue, and never
    waits for more. The batches adapt to the load: they contain one file if there are few users, and several if all servers are busy. The
    model server Triton does the same, and calls it dynamic batching. Servers for language models go further, and change a batch after each
    token. A larger batch also takes longer to compute, and all files in it wait until the last one is done. So there is a limit, although
    the throughput would still increase.

patient:
  solution: {number: 2000}
  wrong_numbers: [4000, "<2000"]
  misconceptions:
    low: The model is fast, but the file does not get there at once. When does the queue give up on a full batch?
    high: The queue does not wait for the next file or a full batch at any price. There is a limit for the first file's wait.
  explanation: |
    Each file waits for the full two seconds, and is then sent alone. The model itself needs a small part of this time. A batch that waits for others costs latency, and it only helps if others arrive during the wait. Under high load it is not needed,
    because a queue fills the batches by itself.

loading:
  solution: {number: 80}
  wrong_numbers: [50, 100]
  misconceptions:
    low: >-
      That assumes that the two servers share the files equally. The queue prefers a server that is free: which one is done sooner?
    high: The healthy server is not left out. Whenever it is free, it gets its turn.
  explanation: |
    About four in five. The process of `model-2` is healthy, so the queue sends files to it. And an error takes no time, so `model-2` is always free: it takes
    every file that arrives while `model-1` works. No batch can form, and `model-1` gets less than one file per second. This is known as a *black hole*: the
    broken server attracts the traffic because it is the fastest. If it were dead, no request would fail.

ready:
  solution:
    edits: [{file: queue.yaml, old: "ready: /healthz", new: "ready: /readyz"}]
  wrong:
    - about: the server that restarts is never used
      edits: [{file: queue.yaml, old: "[model-1, model-2]", new: "[model-1]"}]
      fails: model-2 gets files again
  explanation: |
    Liveness and readiness are different questions. Liveness asks whether the process has to be restarted. Readiness asks whether it can
    handle requests now. For most services the difference is a moment. A model of many gigabytes needs minutes, and a server that is
    restarted because it is not ready yet never becomes ready. Kubernetes has a liveness probe, a readiness probe and a startup probe.

canary:
  solution: {number: 70}
  wrong_numbers: [100]
  misconceptions:
    low: The small model is not worse at everything. Its trouble is with the types that it has never seen.
    high: No errors does not mean right answers. A model can only return a type that it was trained on.
  explanation: |
    The small model recognizes 70 %. It has never seen Fortran, NumPy arrays or SQLite databases: it is an older model, for half as many
    types. It still returns a type for each of these files, with the status 200. So no network metric shows a problem. A model fails by
    being wrong, and only labelled examples reveal that. The examples must resemble what your users send. For files without Fortran, arrays
    and databases, both models would be equally good, and the small one would be the better choice.

one-by-one:
  solution: {number: 1.9}
  explanation: |
    Each server can take at most one call per second, so both together classify fewer than two files per second. The queue is full all the time, and rejects the others. The servers are hardly busy: they wait for the network.
    The time that a call takes in addition to the work itself is its fixed cost. Here it is the network. On a GPU, it is mostly the time to read the model's weights from memory, which is the same for one input and for many.

batch:
  solution:
    edits: [&batch {file: queue.yaml, old: "batch: 1", new: "batch: 8"}]
  wrong:
    - about: a longer queue
      edits: [{file: queue.yaml, old: "limit: 16", new: "limit: 100"}]
      fails: classify 4 files
    - about: waiting for a fuller batch
      edits: [*batch, {file: queue.yaml, old: "wait: 0ms", new: "wait: 600ms"}]
      fails: a file that is alone
    - about: batches that are almost large enough
      edits: [{file: queue.yaml, old: "batch: 1", new: "batch: 2"}]
      fails: large enough
  explanation: |
    A batch of several files pays the fixed cost of a call only once. With `wait: 0ms`, a free server takes what is in the queue, and never waits for more. The batches adapt to the load: they contain one file if there are few
    users, and several if all servers are busy. Model servers such as vLLM and Triton do the same, and call it dynamic or continuous batching.
    A larger batch also takes longer to compute, and all files in it wait until the last one is done. So there is a limit, although the throughput would still increase.

patient:
  solution: {number: 2000}
  explanation: |
    Each file waits for the full two seconds, and is then sent alone. The model itself needs a small part of this time. A batch that waits for others costs latency, and it only helps if others arrive during the wait. Under high load it is not needed,
    because a queue fills the batches by itself.

loading:
  solution: {number: 50}
  explanation: |
    Half of the requests fail. The process of `model-2` is healthy, so the queue sends files to it, in turn with `model-1`. But it has no model yet, and returns an error for each of them.
    It could be worse. A server that returns errors is faster than one that works. If the servers are busy, the broken one is free more often, so it gets most of the files. This is known as a black hole.

ready:
  solution:
    edits: [{file: queue.yaml, old: "ready: /healthz", new: "ready: /readyz"}]
  wrong:
    - about: the server that restarts is never used
      edits: [{file: queue.yaml, old: "[model-1, model-2]", new: "[model-1]"}]
      fails: model-2 gets files again
  explanation: |
    Health and readiness are different questions. Health asks whether the process has to be restarted. Readiness asks whether it can handle requests now. For most services the difference is a moment. A model of many gigabytes needs minutes, and a
    server that is restarted because it is not ready yet never becomes ready. Kubernetes has a probe for each of the two questions, and a third one for the start.

canary:
  solution: {number: 70}
  explanation: |
    The small model recognizes 70 %. It has never seen Fortran, NumPy arrays or SQLite databases: it is an older model, for half as many types. It still returns a type for each of these files, with the status 200. So no metric of the
    network shows a problem. Errors of a model are wrong results, and only examples with known results can show them.
    The examples must resemble what your users send. For files without Fortran, arrays and databases, both models would be equally good, and the small one would be the better choice.

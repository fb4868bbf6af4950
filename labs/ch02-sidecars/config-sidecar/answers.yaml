change-it:
  solution:
    commands: ['ddsctl lab exec etcd /ddsctl node etcd-client put app/config "color: green"']
  wrong:
    - about: a key that the sidecar does not watch
      commands: [ddsctl lab exec etcd /ddsctl node etcd-client put color green]
      fails: the key app/config
    - about: the color is only a comment
      commands: ['ddsctl lab exec etcd /ddsctl node etcd-client put app/config "# color: green"']
      fails: the key app/config
  explanation: |
    If you had edited the file, the sidecar would have undone your change within five seconds, because it compares the file with the store. The store
    is the *source of truth*. The file is only a copy that the application is able to read.

how-fast:
  solution: {number: 10}
  wrong_numbers: [2500, 5000]
  misconceptions:
    low: A change has to be stored in etcd, written to the file, and read again. That takes some time.
    high: "You are counting on the next comparison. That is only a safeguard: the sidecar learns of a change in another way."
  explanation: |
    About a hundredth of a second, and a few hundredths if the measurement runs on a busy machine. The watch reports each change as it happens, so
    nothing has to wait for the next poll. A sidecar that polled every ten seconds would need five seconds on average, and nearly every poll would
    load the store only to learn that nothing had changed. This sidecar also polls, every five seconds, but only as a safeguard.

store-dies:
  solution: {number: 0}
  wrong_numbers: [100]
  misconceptions:
    high: That assumes that the application needs etcd to answer a request. Does it even know that etcd exists?
  explanation: |
    None. The application reads a file, and the file is still there. If configuration is *pushed* to the place that uses it, the store is off the
    request path. An application that asked etcd on every request would fail together with etcd, and one that asked only at startup could not start.
    The price is that the application may have a stale configuration without knowing it.

app-dies:
  answer: b
  misconceptions:
    a: Separate containers are independent only as long as they share nothing. These two share something that belongs to the application.
    c: This sidecar only copies a file and sends a signal. It cannot start a process in another container.
    d: The sidecar looks for the process only when the configuration changes, and tries again if it finds none.
  explanation: |
    It is killed too. `pid: service:app` puts the sidecar into the application's PID namespace, and when process 1 of a namespace ends, the kernel kills every
    other process in it. The namespace that lets the sidecar signal the application also ties the sidecar's life to it. In a Kubernetes Pod, a separate
    container is process 1, so the sidecar would survive.

without-signals:
  solution:
    about: The sidecar asks for the reload over HTTP, so it no longer has to share the application's processes.
    edits:
      - &reload {file: compose.yaml, old: "--signal, HUP, --process, node web", new: '--reload, "http://app:8080/reload"'}
      - &apart {file: compose.yaml, old: "    pid: service:app\n", new: ""}
  wrong:
    - about: HTTP, but still in the application's namespace
      edits: [*reload]
      fails: no longer shares a namespace
    - about: a namespace of its own, but still a signal
      edits: [*apart]
      fails: notifies the application
  explanation: |
    These are two interfaces for the same job. The signal needs a shared namespace and an application that handles signals, which even very old ones do. The
    HTTP call needs an application with an HTTP interface, on a port that others on the network can reach too. Both still use the file to pass the
    configuration itself.

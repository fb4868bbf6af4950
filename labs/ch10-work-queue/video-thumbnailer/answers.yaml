dead-worker:
  answer: d
  explanation: |
    If a worker is silent, the manager cannot tell whether it is busy or dead. So it does not try to find out. It gives the worker the item
    for a limited time. A busy worker renews its lease every two seconds, and gets six more.

    The dead worker's lease expires four to six seconds after its death. The item then waits another half second, as after any first attempt
    that fails, and goes to the next worker that asks. A shorter lease detects dead workers sooner, but it also takes items away from
    workers that are only slow.

poison:
  explanation: |
    Eight orders need seven attempts that succeed and three that fail: 3 / 10 = 30 %. A retry is useful if the reason can go away, such as
    a full disk or a dead worker. But a broken film is still broken a second later.

    Without a limit on attempts, it would be worse than wasteful. The item would come back forever, and with enough such items the workers
    would do nothing else. That is why they are called *poison*.

late-worker:
  explanation: |
    The worker continued where it had stopped, perhaps finished its thumbnail, and reported it. But its token belonged to the first
    attempt, and the item already had the token of the second. So the manager returned status 409.

    Both workers made the thumbnail. That does no harm, because both moved the same file to the same place in a single step. If the work
    is not like that, such as sending a mail or making a payment, the service that does it has to check the token, as in the lab
    `etcd-locks`.

hopeless:
  explanation: |
    Only the script knows whether a retry can help; the queue does not know what a film is. They only need to agree on a single exit code.

    But be careful: if the script reports a failure as final and it was not, work that was promised is dropped. When in doubt, retry a few
    times.

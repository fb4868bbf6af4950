overload:
  solution: {number: 0}
  wrong_numbers: [20]
  misconceptions:
    high: An executed query is not yet a successful request. How long has it waited in the queue by then, and is its user still there?
  explanation: |
    None. The database executes 20 queries per second as before, but in order of arrival. After a few seconds, each query has waited longer than
    the gateway did. So the database only works on queries whose callers have left. Its throughput is at the maximum, and its goodput is zero.

fitting:
  solution: {number: 0}
  wrong_numbers: [20]
  misconceptions:
    high: That assumes that a timeout takes the query out of the database's queue. Who tells the database that `orders` has left?
  explanation: |
    Still none. A timeout ends the waiting, but not the work: the query stays in the database's queue. Timeouts that get shorter from
    service to service are a good rule. They free the resources of `orders` earlier, and users get a better error message. But the last
    service in the chain does not know about them.

pass-on:
  solution:
    about: Each call carries the time that is left, and a service skips work that cannot finish in time.
    variant: deadline
  wrong:
    - about: the deadline is checked, but not passed on
      variant: deadline
      edits:
        - {file: service.py, old: "        timeout = min(call.timeout, deadline - time.monotonic())\n", new: ""}
        - {file: service.py, old: 'timeout=timeout, headers={HEADER: f"{timeout:.3f}"}', new: "timeout=call.timeout, headers={}"}
      fails: the gateway tells
    - about: the time in the queue does not count
      variant: deadline
      edits: [{file: service.py, old: "= request.arrived +", new: "= time.monotonic() +"}]
      fails: orders passes
    - about: only requests whose deadline has passed are rejected
      variant: deadline
      edits: [{file: service.py, old: MIN_REMAINING = 0.2, new: MIN_REMAINING = 0}]
      fails: the database rejects
  explanation: |
    The gateway knows that it will give up after two seconds. It sends this time with its call, `orders` subtracts what has passed and sends
    the rest on, and the database skips every query that it could not answer in time. So it always works on queries that someone waits for,
    and about 20 of 30 requests per second succeed. The others fail, because the database cannot execute more. If one service in the chain
    does not pass the deadline on, those behind it do not know it.

clocks:
  answer: b
  misconceptions:
    a: A constant difference cancels out of a duration, but not out of a time of day. The database compares the gateway's time with its own clock.
    c: That happens if the database's clock is behind. For a clock that is ahead, does the deadline seem further away, or nearer?
  explanation: |
    The database reads 12:00:05, and concludes that the caller left three seconds ago. With a slow clock, the opposite happens: it works for
    callers who have left. So pass on the *remaining time*. Each service measures it with its own clock, from the arrival of the request.
    gRPC does this with its `grpc-timeout` header.

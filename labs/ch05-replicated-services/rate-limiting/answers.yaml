refused:
  solution: {number: 80}
  wrong_numbers: [60, 100, "<79"]
  misconceptions:
    low: The 20 tokens in the bucket are a reserve that is used up once. They do not come on top of the refill every second.
    high: The limiter does not ban a client. It rejects individual requests, and each new token lets one through.
  explanation: |
    About 80%. It can be slightly more, because this limiter counts only whole tokens. The bucket size matters only during the first second. After
    that, the client gets about as many requests through as tokens are added. A rejection costs the limiter half a millisecond, and costs the replicas
    nothing.

as-allowed:
  solution:
    about: The client sends fewer requests than the bucket gets tokens, instead of sending many in vain.
    commands: [ddsctl traffic set rate-limiting greedy --rate 14]
  wrong:
    - about: no safety margin
      commands: [ddsctl traffic set rate-limiting greedy --rate 20]
      fails: stays below its limit
    - about: hardly any requests
      commands: [ddsctl traffic set rate-limiting greedy --rate 5]
      fails: at least ten responses
  explanation: |
    At about 14 requests per second, the client gets nearly as many responses as before, without all the pointless attempts. Why not 20? A client
    should never run right at its limit. Clocks differ, and requests bunch up on their way. This limiter also counts only whole tokens, and drops the
    remaining fraction each time it accepts a request.

    A client does not have to know the rate in advance. `RateLimit-Remaining` tells it when it is getting close to the limit, and `Retry-After` tells it when
    to try again. A limiter that rejects requests without this information teaches its clients to retry immediately.

burst:
  solution:
    edits:
      - {file: limiter.vcl, old: "X-Who, 20, 1s", new: "X-Who, 40, 2s"}
      - {file: limiter.vcl, old: '"20;w=1"', new: '"40;w=2"'}
      - {file: limiter.vcl, old: 'Limit = "20"', new: 'Limit = "40"'}
      - {file: limiter.vcl, old: 'Reset = "1"', new: 'Reset = "2"'}
  wrong:
    - about: twice the rate
      edits: [{file: limiter.vcl, old: "X-Who, 20, 1s", new: "X-Who, 40, 1s"}]
      fails: gets 20 tokens per second
    - about: the right rate, but too large a bucket
      edits: [{file: limiter.vcl, old: "X-Who, 20, 1s", new: "X-Who, 220, 11s"}]
      fails: at most 200
    - about: no limit for the job
      edits: [{file: limiter.vcl, old: "if (vsthrottle", new: 'if (req.http.X-Api-Key != "batch" && vsthrottle'}]
      fails: the job is limited too
    - about: the end of a burst gets a made-up 200
      edits:
        - {file: limiter.vcl, old: "X-Who, 20, 1s", new: "X-Who, 40, 2s"}
        - file: limiter.vcl
          old: return (pass);
          new: 'if (req.http.X-Api-Key == "batch" && vsthrottle.is_denied("job", 20, 1s)) { return (synth(200, "factors")); } return (pass);'
      fails: gets real entries
  explanation: |
    A limit has two parts, a rate and a burst. In Varnish you set them as a number and a period. The number is the size of the bucket, and number / period is
    the rate. 40 in 2 s and 200 in 10 s allow the same average. But the larger the bucket, the larger the burst that can arrive at once. With 200, the greedy
    client could send 100 requests per second for two seconds after each pause, while the replicas can handle only 80. How large a burst may be depends on the
    service behind the limiter, and on how long its users are willing to wait.

two-limiters:
  answer: b
  misconceptions:
    a: The key names a bucket, but where is that bucket kept? The limiters do not talk to each other.
    c: Nobody has divided the limit between the two. Each has the same configuration as the single one had.
    d: Each limiter still gets 50 requests per second from this client. Compare that with the limit.
  explanation: |
    Up to 40 per second, because the buckets are in each limiter's memory. With N limiters there are several solutions. You can give each of them 1/N
    of the limit, which is too little for a client that always uses the same one. You can send each client to a fixed limiter, chosen by a hash of its
    key. Or the limiters can share their counters, which adds another request to every request. Most people accept a limit that is not exact. Its
    purpose is to stop a client that sends ten times too much, not to bill it.

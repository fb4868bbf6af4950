visitors:
  solution: {number: 100}
  wrong_numbers: [0, 50]
  misconceptions:
    low: Visitors never call the payment service, but they share something with the buyers who wait for it.
  explanation: |
    Nearly all of them. Visitors need no payment, but they need one of the shop's workers. All ten workers wait for payments. So the failure of a
    service spreads to its callers, and from there to everyone who uses them. This is called a *cascading failure*.

timeout:
  solution: {number: 100}
  wrong_numbers: [0, 33]
  misconceptions:
    low: A timeout frees a worker sooner, but the next buyer takes it at once. How many workers do the buyers need now?
  explanation: |
    Still nearly all of them. 15 payments per second × 1 s = 15 workers (Little's law), and there are ten. The ambassador has seen dozens of payments time out, and still lets each
    new one wait for a second. An even shorter timeout would help the visitors, but it would also cancel payments that are only a little slow.

breaker:
  solution:
    about: A payment times out after a second. After ten failures in a row, the ambassador rejects further payments at once, so that no worker waits for them.
    variant: breaker
  wrong:
    - about: very short timeouts, and no breaker
      edits: [{file: haproxy.cfg, old: " 10s", new: " 300ms"}]
      fails: twenty failed payments
    - about: a breaker with timeouts that only the fastest payments meet
      edits:
        - {file: haproxy.cfg, old: " 10s", new: " 200ms"}
        - &breaker
          file: haproxy.cfg
          old: server payments "payments${DOMAIN}:8080"
          new: |-
            option httpchk GET /readyz
                timeout check 500ms
                server payments "payments${DOMAIN}:8080" check inter 1s rise 2 observe layer7 error-limit 10 on-error mark-down
      fails: half a second is not cancelled
    - about: a breaker that opens at the first error
      edits: [*breaker, {file: haproxy.cfg, old: rise 2 observe layer7 error-limit 10, new: rise 5 observe layer7 error-limit 1}]
      fails: on a good day
    - about: a health check that only connects
      variant: breaker
      edits: [{file: haproxy.cfg, old: option httpchk GET /readyz, new: ""}]
      fails: waits for a response
    - about: health checks alone
      variant: breaker
      edits: [{file: haproxy.cfg, old: " observe layer7 error-limit 10 on-error mark-down", new: ""}]
      fails: twenty failed payments
    - about: a limit so high that only the health checks open the breaker
      variant: breaker
      edits: [{file: haproxy.cfg, old: error-limit 10, new: error-limit 1000}]
      fails: twenty failed payments
    - about: an open breaker that confirms payments
      variant: breaker
      edits: [{file: haproxy.cfg, new: "    http-request return status 200 if { nbsrv(payments) eq 0 }\n"}]
      fails: twenty failed payments
    - about: retries that hide the errors
      variant: breaker
      edits: [{file: haproxy.cfg, old: retries 0, new: "retries 5\n    retry-on 500"}]
      fails: does not hide
  explanation: |
    After enough failed payments in a row, the breaker is *open*: the server is marked as down, and each payment gets an error within milliseconds. So
    no worker waits, and visitors do not notice anything. Health checks find out whether the payment service has recovered, without risking a payment.
    After one good check, the breaker is *half-open*. After two, it is *closed*, and payments flow. Counting consecutive failures matters: if one
    payment in twenty fails, ten failures in a row practically never happen.

hasty:
  solution: {number: 55}
  wrong_numbers: [5, 100]
  misconceptions:
    low: You count only the payments that fail by themselves. What happens to the good ones that arrive after each of them?
    high: The breaker does not stay open. The service passes its health checks, so payments flow again until the next one fails.
  explanation: |
    About half, instead of 5%. The average is near 55%, but the breaker opens at random times, so one measurement can be well above or below that. At
    15 payments per second, one fails every 1.3 seconds on average. Then the breaker rejects all payments for one to two seconds, although 19 of 20
    would succeed. So a breaker that opens too early causes the outage that it should prevent. It must tell a service that is down from one that
    sometimes fails: by consecutive errors or by a high error rate.

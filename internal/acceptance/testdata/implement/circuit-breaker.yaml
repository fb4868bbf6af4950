starter: ambassador answered POST /payments with 501 .*not written yet.*the contract asks for 201
wrong:
  - stage: timeout
    mistake: a call has no timeout
    replace:
      - {old: ', timeout=TIMEOUT)', new: ')'}
      - {old: 'result(TIMEOUT)', new: 'result()'}
    says: payments hangs, and so does the shop
  - stage: open
    mistake: it counts all failures, not those in a row
    replace:
      - {old: 'if failed else 0', new: 'if failed else self.failures'}
    says: the breaker refused a payment, although the number of failures in a row was 1, not 5
  - stage: recover
    mistake: each refused payment starts the pause again
    replace:
      - old: 'return False, False'
        new: "self.pause_ends = time.monotonic() + PAUSE\n                return False, False"
    says: the breaker still lets no payment through
  - stage: one-probe
    mistake: all payments go through after the pause
    replace:
      - {old: 'if self.probing or time', new: 'if time'}
    says: '[2-8] of 8 payments went through at once'
  - stage: reopen
    mistake: only the fifth failure starts a pause
    replace:
      - old: "if self.failures >= THRESHOLD:\n                self.pause_ends"
        new: "if self.failures == THRESHOLD:\n                self.pause_ends"
    says: a payment reached payments only .* s after a probe had failed
  - stage: every-call
    mistake: a slow success that began earlier closes the open breaker
    replace:
      - {old: 'elif self.failures >= THRESHOLD:', new: 'elif failed and self.failures >= THRESHOLD:'}
    says: a payment went through only .* s after 5 failures in a row
  - stage: at-once
    mistake: it looks up the address of payments only once
    replace:
      - {old: 'HTTPConnection("payments",', new: 'HTTPConnection(ADDRESS,'}
      - {old: 'TIMEOUT = 1', new: "import socket\nADDRESS = socket.gethostbyname('payments')\nTIMEOUT = 1"}
    says: payments works, but a payment never reached it
  - stage: every-call
    mistake: the timeout applies to each read, and not to the whole response
    replace:
      - {old: 'result(TIMEOUT)', new: 'result()'}
    says: the shop waited for .* s for its 504

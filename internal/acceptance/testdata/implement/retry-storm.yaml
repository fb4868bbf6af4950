starter: shop answered GET /items/\d+ with 501 .*not written yet.*the contract asks for 200
wrong:
  - stage: retry
    mistake: it retries every status but 200
    replace:
      - {old: 'if status < 500:', new: 'if status == 200:'}
    says: the shop asked again after a 404
  - stage: retry
    mistake: its timeout is for each read, and not for the whole response
    replace:
      - {old: '.result(TIMEOUT)', new: '.result()'}
    says: the body of a response trickles, and the shop waited for it for
    shows: '(?s)Rule 2: .*trickles in the body'
  - stage: backoff
    mistake: the limit of the pause stays the same
    replace:
      - {old: 'limit *= 2', new: 'pass'}
    says: the pauses do not grow while stock keeps failing
  - stage: jitter
    mistake: each pause is exactly its limit
    replace:
      - {old: 'random.uniform(0, limit)', new: 'limit'}
    says: \d+ of 24 requests that failed together came back together
  - stage: budget
    mistake: it relies on backoff and jitter, and has no budget
    replace:
      - {old: ' or not budget.spend()', new: ''}
    says: fewer than 75 attempts per second
  - stage: refill
    mistake: the budget is never refilled
    replace:
      - {old: 'budget.earn()', new: 'pass'}
    says: the shop still gives up after one attempt
  - stage: every-call
    mistake: the last failure takes from the budget, although no retry follows
    replace:
      - {old: 'attempt == MAX_ATTEMPTS or not budget.spend()', new: 'not budget.spend() or attempt == MAX_ATTEMPTS'}
    says: the shop gave up after attempt \d, although its budget was at least
  - stage: at-once
    mistake: it looks up the address of stock only once
    replace:
      - {old: 'HTTPConnection("stock",', new: 'HTTPConnection(ADDRESS,'}
      - {old: 'TIMEOUT = 1', new: "import socket\nADDRESS = socket.gethostbyname('stock')\nTIMEOUT = 1"}
    says: without asking stock for this path|no response within
  - stage: every-call
    mistake: the limit of the pause grows in equal steps
    replace:
      - {old: 'limit *= 2', new: 'limit += FIRST_BACKOFF'}
    says: pauses before retry 3 were shorter than

starter: root answered GET /search\S+ with 501 .*not written yet.*the contract asks for 200
wrong:
  - stage: dead-leaf
    mistake: it only asks the first copy of each shard
    replace:
      - {old: 'if not done or asked[0].exception():', new: 'if False:'}
    says: the results are incomplete, although each shard has a copy that is alive
  - stage: deadline
    mistake: each copy gets a timeout of its own, one after the other
    replace:
      - {old: 'wait(asked, HEDGE_AFTER)', new: 'wait(asked, DEADLINE); deadline = time.monotonic() + DEADLINE'}
    says: paused leaves must not hold up a query for more than 1.5 s
  - stage: partial
    mistake: it asks one shard after the other
    replace:
      - {old: 'shard_pool.map(', new: 'map('}
      - {old: '    first, second = SHARDS[shard]', new: "    if time.monotonic() >= deadline:\n        return None\n    first, second = SHARDS[shard]"}
    says: a query failed .*503.*although shard 1/2 is healthy
  - stage: hedge
    mistake: it asks the second copy only after the first one has failed
    replace:
      - {old: 'HEDGE_AFTER = 0.1', new: 'HEDGE_AFTER = DEADLINE'}
    says: the results are incomplete, although each shard has a healthy copy
  - stage: cheap-hedges
    mistake: it always asks both copies
    replace:
      - {old: 'wait(asked, HEDGE_AFTER)', new: 'set(), None'}
    says: cause fewer than 3 requests each
  - stage: every-call
    mistake: it encodes only the spaces of a query
    replace:
      - {old: 'urlencode({"q": query, "shard": shard})', new: '"q=" + query.replace(" ", "+") + "&shard=" + shard'}
    says: the root reports \d+ verses|a query failed
  - stage: at-once
    mistake: requests to leaves have no timeout, and fill the pool of threads
    replace:
      - {old: ', timeout=timeout)', new: ')'}
    says: pile up|although a copy of shard|each shard has a healthy copy
  - stage: every-call
    mistake: it commits to a leaf once its status is 200
    replace:
      - {old: 'return json.load(response)', new: "with suppress(OSError, http.client.IncompleteRead):\n            return json.load(response)"}
    says: the results are incomplete
    shows: (?s)breaks off before its end.*200, then the body

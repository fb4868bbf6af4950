starter: a answered POST /acquire with 501 .*not written yet.*the contract asks for 200 or 409
wrong:
  - stage: one-owner
    mistake: it reads the key, and writes it if it was free
    replace:
      - old: 'result = etcd("kv/txn", {"compare": [free], "success": [{"request_put": put}]})'
        new: 'result = {} if etcd("kv/range", {"key": KEY}).get("kvs") else {**etcd("kv/put", put), "succeeded": True}'
      - old: 'etcd("lease/revoke", {"ID": own})'
        new: 'etcd("kv/deleterange", {"key": KEY})'
    says: '[abc] and [abc] both held the lock for'
  - stage: owner-dies
    mistake: the key has no lease
    replace:
      - {old: ', "lease": new}', new: '}'}
      - {old: 'etcd("lease/revoke", {"ID": own})', new: 'etcd("kv/deleterange", {"key": KEY})'}
    says: b still cannot get the lock
  - stage: owner-lives
    mistake: the lease is never renewed
    replace:
      - {old: 'threading.Thread(target=renew, daemon=True).start()', new: ''}
    says: a and b both held the lock for
  - stage: late-write
    mistake: each contender counts its own tokens
    replace:
      - {old: 'lease = ""  #', new: "tokens = iter(range(1, 1000))\nlease = \"\"  #"}
      - {old: 'int(result["header"]["revision"])', new: 'next(tokens)'}
    says: 'the vault cannot tell that a is the older owner: a has the token 1, and b has 1'
  - stage: late-release
    mistake: a release deletes the key, whoever owns it
    replace:
      - {old: 'etcd("lease/revoke", {"ID": own})', new: 'etcd("kv/deleterange", {"key": KEY})'}
    says: b and c both own the lock
  - stage: every-call
    mistake: a release checks the owner and deletes the key in two steps
    replace:
      - old: |-
          if own:
                  etcd("lease/revoke", {"ID": own})
        new: |-
          if etcd("kv/range", {"key": KEY}).get("kvs", [{}])[0].get("value") == encode(NAME):
                  etcd("kv/deleterange", {"key": KEY})
    says: has taken the lock away|got the lock while
  - stage: every-call
    mistake: the renewals end for ever after one error
    replace:
      - {old: 'print("cannot renew the lease:", error)', new: 'raise SystemExit from error'}
      - {old: 'threading.Thread(target=keep_alive, args=(own,)).start()', new: 'keep_alive(own)'}
    says: has lost the lock after|got the lock while
  - stage: one-owner
    mistake: a refused acquisition overwrites the lease that the owner remembers
    replace:
      - {old: '    new = etcd("lease/grant"', new: '    lease = latest = new = etcd("lease/grant"'}
    says: a has answered a release with 200, but etcd still names it
  - stage: every-call
    mistake: it goes on renewing the lease of an acquisition that has failed
    replace:
      - {old: '    put = {', new: "    before, lease = lease, new\n    put = {"}
      - {old: '        return 409,', new: "        lease = before\n        return 409,"}
    says: a has answered POST /acquire with 502, .* etcd still names a
  - stage: at-once
    mistake: it looks up the address of etcd only once
    replace:
      - {old: 'HTTPConnection("etcd",', new: 'HTTPConnection(ETCD,'}
      - {old: 'NAME = socket', new: "ETCD = socket.gethostbyname('etcd')\nNAME = socket"}
    says: answered POST /\w+ with 502
  - stage: every-call
    mistake: a release that is repeated after a failure does nothing
    replace:
      - {old: 'own, lease = latest,', new: 'own, lease = lease,'}
    says: has answered a release with 200, but etcd still names it
  - stage: every-call
    mistake: the token is read before the lock is taken
    replace:
      - {old: '    put = {', new: "    before = etcd('kv/range', {'key': KEY})\n    put = {"}
      - {old: 'int(result["header"]', new: 'int(before["header"]'}
    says: got the token \d+ after
  - stage: every-call
    mistake: it waits longer for etcd than its lease lasts, and does not notice that
    replace:
      - {old: 'timeout=2)', new: 'timeout=4)'}
      - {old: ' or time.monotonic() > expires', new: ''}
    says: a answered with 200 after \S+ s, when its lease had expired

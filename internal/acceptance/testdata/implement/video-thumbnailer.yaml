starter: queue answered POST /tasks with 501 .*not written yet.*the contract asks for 200 or 204
wrong:
  - stage: one-worker
    mistake: it marks an item as taken only after it has fetched the data
    replace:
      - {old: "        leases[item] = Lease(token, time.monotonic() + LEASE)\n", new: ''}
      - old: '    return 200, {"token": token,'
        new: "    leases[item] = Lease(token, time.monotonic() + LEASE)\n    return 200, {\"token\": token,"
    says: 'film-\d+.* went in once and came out several times'
  - stage: worker-dies
    mistake: a lease never expires
    replace:
      - {old: '(item not in leases or leases[item].expires < time.monotonic())', new: 'item not in leases'}
    says: 'film-\d+ is lost: worker-1 took it'
  - stage: slow-worker
    mistake: a renewal is confirmed, but does not extend the lease
    replace:
      - {old: "        leases[item].expires = time.monotonic() + LEASE\n", new: ''}
    says: 'worker-1 and worker-2 both work on film-\d+'
  - stage: late-worker
    mistake: each token of an item is valid
    replace:
      - {old: 'secrets.token_hex(8)', new: 'f"{item}.{secrets.token_hex(8)}"'}
      - {old: 'lease.token == token', new: 'token.startswith(item + ".")'}
    says: 'worker-1 could finish film-\d+, although the item now belongs to worker-2'
  - stage: manager-dies
    mistake: the journal stays in a buffer of the process
    replace:
      - {old: ', buffering=0', new: ''}
    says: 'went in once and came out several times, after queue was killed'
  - stage: every-call
    mistake: it takes an error of the source for the item's data
    replace:
      - {old: 'if response.status != 200:', new: 'if response.status != 200 and path.endswith("/items"):'}
    says: 'the worker got wrong data for \S+: (from character|it ends after|it goes on)'
  - stage: at-once
    mistake: it rewrites its file in place
    replace:
      - {old: 'journal.write(f"{item}\n".encode())', new: 'JOURNAL.write_text("\n".join([*finished, item]))'}
    says: was handed out again after it was done
  - stage: at-once
    mistake: it empties its journal after reading it, and so survives only one restart
    replace:
      - {old: 'leases: dict', new: "journal.truncate(0)\nleases: dict"}
    says: was handed out again after it was done
  - stage: every-call
    mistake: it decodes each piece of a response by itself
    replace:
      - {old: 'response.read().decode()', new: '"".join(p.decode(errors="replace") for p in iter(lambda: response.read(4095), b""))'}
    says: 'the worker got wrong data for \S+: from character 2048 on'
  - stage: every-call
    mistake: it writes an item and the end of its line separately
    replace:
      - {old: 'journal.write(f"{item}\n".encode())', new: "journal.write(item.encode())\n        journal.write(b'\\n')"}
    says: was handed out again after it was done

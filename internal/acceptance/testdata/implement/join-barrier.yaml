starter: barrier answered POST /joins \(bread\) with 501 .*not written yet.*the contract asks for 201
wrong:
  - stage: straggler
    mistake: it stops waiting for missing parts after two seconds
    replace:
      - old: '    return 201, "created"'
        new: "    threading.Timer(2, deliver, [joins[name]]).start()\n    return 201, \"created\""
    says: bread was reported while its part \w+ was still missing
  - stage: repeated-parts
    mistake: it counts requests instead of parts
    replace:
      - {old: 'join.values[part] = value', new: 'join.values[str(len(join.values))] = value'}
    says: the report of bread has the sum \d+, but its parts are
  - stage: reports-fails
    mistake: it gives up after three attempts
    replace:
      - old: 'while post(report, headers) not in (200, 201):'
        new: "for _ in range(3):\n        if post(report, headers) in (200, 201):\n            break"
    says: bread has no report, 4 s after reports began to work again
  - stage: lost-response
    mistake: it retries without an idempotency key
    replace:
      - {old: '{"Idempotency-Key": join.name}', new: '{}'}
    says: bread has \d+ reports instead of one
  - stage: barrier-dies
    mistake: it loads the joins after a restart, but does not send the reports that are due
    replace:
      - {old: "    for join in joins.values():\n        release(join)\n", new: ''}
    says: wine has no report, 4 s after the restart
  - stage: every-call
    mistake: it waits for a response without a timeout
    replace:
      - {old: ', timeout=1', new: ''}
    says: had no report for \S+ s after reports began to work again
  - stage: at-once
    mistake: it rewrites its file in place
    replace:
      - old: 'journal.write(json.dumps(asdict(join)).encode() + b"\n")'
        new: 'JOURNAL.write_text("\n".join(json.dumps(asdict(each)) for each in joins.values()))'
    says: has forgotten the join|was created twice
  - stage: every-call
    mistake: it sends at most four reports at a time
    replace:
      - {old: "lock = threading.Lock()\n", new: "from concurrent.futures import ThreadPoolExecutor\nlock, senders = threading.Lock(), ThreadPoolExecutor(4)\n"}
      - {old: 'threading.Thread(target=deliver, args=(join,), daemon=True).start()', new: 'senders.submit(deliver, join)'}
    says: had no report for \S+ s after its last part
  - stage: every-call
    mistake: it skips a half-written line of its journal, but appends the next record to it
    replace:
      - old: 'journal.write(json.dumps(asdict(join)).encode() + b"\n")'
        new: "journal.write(json.dumps(asdict(join)).encode())\n    journal.write(b'\\n')"
      - old: '        join = Join(**json.loads(line))'
        new: "        try:\n            join = Join(**json.loads(line))\n        except ValueError:\n            continue"
    says: the join saved-\d+ was created twice

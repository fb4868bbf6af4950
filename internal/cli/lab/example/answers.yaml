stale:
  explanation: Every write succeeds, and every read comes too early.
  solution: {number: 50}
  wrong_numbers: [0, 100]
own-writes:
  explanation: A replica that has reached the user's version also has her note.
  solution:
    edits:
      - file: app.py
        old: redis("replica",
        new: redis("replica" if int(redis("replica", "GET version")) >= version else "primary",
  wrong:
    - about: all reads go to the primary
      edits: [{file: app.py, old: 'redis("replica",', new: 'redis("primary",'}]
      fails: the primary answers few reads

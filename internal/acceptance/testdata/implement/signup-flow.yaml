starter: mail has sent no letter for event 1 of \w+, which was in the stream when the mailer started
wrong:
  - stage: mail-fails
    mistake: it gives up after three attempts
    replace:
      - old: 'while post(event, {"Idempotency-Key": event.id}) not in (200, 201):'
        new: "for _ in range(3):\n        if post(event, {\"Idempotency-Key\": event.id}) in (200, 201):\n            break"
    says: event \d of \w+.* never came out
  - stage: lost-responses
    mistake: it repeats a request without an idempotency key
    replace:
      - {old: '{"Idempotency-Key": event.id}', new: '{}'}
    says: event \d of \w+,? .*once and came out
  - stage: killed
    mistake: it stores its position before it sends the letters
    replace:
      - {old: 'unsaved.append(event)', new: 'redis("SET", "position", event.id)'}
    says: \d of 44 events have no letter after the mailer's restart
  - stage: killed
    mistake: it keeps its position in memory
    replace:
      - {old: 'redis("GET", "position") or "0"', new: '"0"'}
    says: the mailer asked again for 4\d letters
  - stage: killed
    mistake: the idempotency key changes with a restart
    replace:
      - {old: '{"Idempotency-Key": event.id}', new: '{"Idempotency-Key": f"{run}/{event.id}"}'}
      - {old: 'pool = ', new: "run = time.time()\npool = "}
    says: event \d+ of \w+,? .*once and came out several times
  - stage: keep-up
    mistake: it sends one letter at a time
    replace:
      - {old: 'name = event.id, event.user', new: 'name = event.id, "everybody"'}
    says: \d+ of 60 events have no letter after 4 s
  - stage: order
    mistake: a letter that is refused goes to the end of its queue
    replace:
      - old: '        send(queue[0])'
        new: |2-
                  while (status := post(queue[0], {"Idempotency-Key": queue[0].id})) not in (200, 201):
                      queue.rotate(-1 if status == 503 else 0)
                      time.sleep(0.2)
    says: \w+ got the letter for event \d+ before the letter for event \d+
  - stage: killed
    mistake: it stores the position of the newest letter, although earlier events are unfinished
    replace:
      - {old: "            save_position()\n", new: "            redis(\"SET\", \"position\", max(sent).id)\n"}
    says: have no letter after the mailer's restart
  - stage: every-call
    mistake: it gives a request up after 2 s
    replace:
      - {old: 'settimeout(6)', new: 'settimeout(2)'}
    says: gave a request up after
  - stage: at-once
    mistake: it looks up the address of mail only once
    replace:
      - {old: 'HTTPConnection("mail",', new: 'HTTPConnection(MAIL,'}
      - {old: 'pool = ', new: "MAIL = socket.gethostbyname('mail')\npool = "}
    says: had no letter for \S+ s after mail began to work again
  - stage: every-call
    mistake: it saves its position only when it is idle
    replace:
      - {old: "            save_position()\n", new: "            if len(sent) == len(unsaved):\n                save_position()\n"}
    says: the mailer asked again for \d+ letters

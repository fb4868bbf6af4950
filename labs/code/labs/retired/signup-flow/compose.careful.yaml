# The careful version: letters use the event's ID as their key, and all choices of a user are in one partition.
services:
  mailer:
    command: [node, kafka, consumer, --topic, sign-ups, --group, mailer, --session, 20s, --post, "http://mail:8080/letters", --idempotency-key]
  choices:
    command: [node, kafka, producer, --topic, choices, --rate, "30", --classes, user, --keys, "10"]

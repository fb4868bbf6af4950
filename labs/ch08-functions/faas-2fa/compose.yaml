# Two-factor login with functions: a login is an event, and a function sends a code by SMS. The user types the code, and another function
# checks it. Start it with `ddsctl lab up faas-2fa`, or with `docker compose up` after `ddsctl image build` has built the images.
name: faas-2fa

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 100
  mem_limit: 128m

services:
  # Copies the host program into a volume and exits. The functions' image contains Python, but not ddsctl.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  functions:
    <<: *hardened
    image: ddsctl/functions
    init: true
    ports: ["127.0.0.1:20810:8080"]
    environment: {SMS: "http://sms:8080", CODES: "codes:6379", CODE_SECONDS: "120", SECRET: "not very"}
    configs:
      - {source: functions, target: /functions/functions.yaml}
      - {source: send_code, target: /functions/send_code.py}
      - {source: verify, target: /functions/verify.py}
    # The accepted events are stored here, so that they survive a restart of the host.
    volumes: ["program:/program:ro", "events:/data"]
    tmpfs: [/tmp]
    depends_on:
      program: {condition: service_completed_successfully}
      codes: {condition: service_healthy}
    mem_limit: 384m

  codes:
    <<: *hardened
    image: ddsctl/redis
    command: [--maxmemory, 64mb]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
      timeout: 5s
      retries: 10

  # The SMS gateway: one inbox for all phones. One in four of its responses gets lost, although the message was delivered.
  sms:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --same, event, --idempotent, --lose, "0.25", --notify, "http://phones:8080/events/sms"]
    ports: ["127.0.0.1:20811:8080"]

  # The simulated users: they type each code that they get, after more than half a second.
  phones:
    <<: *hardened
    image: ddsctl/functions
    init: true
    environment: {LOGIN: "http://functions:8080"}
    configs:
      - {source: phones, target: /functions/functions.yaml}
      - {source: phone, target: /functions/phone.py}
    volumes: ["program:/program:ro", "typed:/data"]
    tmpfs: [/tmp]
    depends_on:
      program: {condition: service_completed_successfully}
    mem_limit: 384m

configs:
  functions: {file: ./functions.yaml}
  send_code: {file: ./send_code.py}
  verify: {file: ./verify.py}
  phones: {file: ./phones.yaml}
  phone: {file: ./phone.py}

volumes:
  program: {}
  # On disk: a volume in memory disappears as soon as no container mounts it, and the accepted events with it.
  events: {}
  typed: {}

networks:
  lab: {}

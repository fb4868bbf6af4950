x-limits: &limits
  mem_limit: 96m
  pids_limit: 200
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
services:
  primary:
    <<: *limits
    image: ddsctl/redis
    command: [--repl-diskless-sync-delay, "0"]
  replica:
    <<: *limits
    image: ddsctl/redis
    command: [--replicaof, primary, "6379"]
    depends_on: [primary]
  app:
    <<: *limits
    image: ddsctl/python
    command: [python3, /app.py]
    volumes: ["./app.py:/app.py:ro"]
    depends_on: [primary, replica]

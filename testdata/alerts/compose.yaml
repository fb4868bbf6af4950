# A web service stores pings in PostgreSQL, and a worker polls for those that need an alert.
x-python: &python
  build: python
  volumes: ["./app:/app:ro"]
  depends_on: {db: {condition: service_healthy}}

services:
  web:
    <<: *python
    command: [python3, /app/web.py]
  worker:
    <<: *python
    command: [python3, /app/worker.py]
    restart: always
  db:
    build: db
    command: [pg_ctlcluster, --foreground, "17", main, start, -o, "-h 0.0.0.0 -c ssl=off -c fsync=off"]
    healthcheck:
      test: [CMD, psql, -c, "CREATE TABLE IF NOT EXISTS pings (id uuid, alerted boolean DEFAULT false)"]
      interval: 1s
      retries: 90

# The project of the recipe in docs/compare.md: web stores each subscriber in PostgreSQL, and then sends a mail.
services:
  web:
    build: web
    command: [python3, /app/web.py]
    environment: {SMTP_HOST: smtp.provider.example}
    depends_on: {db: {condition: service_healthy}}
  db:
    build: db
    command: [pg_ctlcluster, --foreground, "17", main, start, -o, "-h 0.0.0.0 -c ssl=off"]
    volumes: [db:/var/lib/postgresql]
    healthcheck:
      test: [CMD, psql, -c, "CREATE TABLE IF NOT EXISTS subscribers (email text PRIMARY KEY)"]
      interval: 1s
      retries: 90
volumes:
  db:

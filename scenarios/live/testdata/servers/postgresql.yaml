services:
  server:
    image: ddsctl-test-postgresql
    build:
      dockerfile_inline: |
        FROM debian:trixie-slim
        RUN apt-get update && apt-get install -y --no-install-recommends postgresql \
         && echo "host all all samenet trust" >> /etc/postgresql/17/main/pg_hba.conf
        USER postgres
        STOPSIGNAL SIGINT
    command: [pg_ctlcluster, --foreground, "17", main, start, -o,
      "-h 0.0.0.0 -c ssl=off -c fsync=off -c shared_preload_libraries=pg_stat_statements"]
    healthcheck: {test: [CMD, psql, -c, CREATE EXTENSION IF NOT EXISTS pg_stat_statements], interval: 1s, retries: 90}

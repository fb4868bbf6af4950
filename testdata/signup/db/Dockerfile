FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends postgresql \
 && echo "host all all samenet trust" >> /etc/postgresql/17/main/pg_hba.conf
USER postgres
STOPSIGNAL SIGINT

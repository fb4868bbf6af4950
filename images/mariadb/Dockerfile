FROM debian:trixie-slim
LABEL ddsctl.image=mariadb

RUN apt-get update \
 && apt-get install -y --no-install-recommends mariadb-server \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/ddsctl.cnf /etc/mysql/mariadb.conf.d/99-ddsctl.cnf
COPY files/serve.sh /usr/local/lib/mariadb/serve.sh

RUN rm -rf /var/lib/mysql && mkdir -p /var/lib/mysql && chown mysql:mysql /var/lib/mysql
VOLUME /var/lib/mysql

# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER mysql
EXPOSE 3306
STOPSIGNAL SIGTERM
ENTRYPOINT ["sh", "/usr/local/lib/mariadb/serve.sh"]

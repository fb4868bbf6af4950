FROM debian:trixie-slim
LABEL ddsctl.image=shell

RUN apt-get update \
 && apt-get install -y --no-install-recommends bind9-dnsutils ca-certificates curl etcd-client jq kcat \
      libmemcached-tools mariadb-client-core netcat-openbsd redis-tools \
      python3 python3-confluent-kafka python3-pymemcache python3-pymysql python3-redis \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/bin/etcdutl

COPY shared/ /usr/lib/python3/dist-packages/
COPY files/bashrc /etc/bash.bashrc
COPY files/client.cnf /etc/mysql/conf.d/

# Go would start a thread of etcdctl for each processor of the machine.
ENV GOMAXPROCS=2 HOME=/tmp LANG=C.UTF-8 BASH_ENV=/etc/bash.bashrc
WORKDIR /tmp
USER nobody
# The container only waits for commands. It ends with its standard input, which the engine closes if ddsctl is killed.
ENTRYPOINT ["sh", "-c", "trap 'exit 0' TERM INT; exec 3<&0; cat <&3 >/dev/null & wait"]

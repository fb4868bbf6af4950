FROM debian:trixie-slim
LABEL ddsctl.image=haproxy

RUN apt-get update \
 && apt-get install -y --no-install-recommends haproxy \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/haproxy.cfg files/threads.cfg /etc/haproxy/
COPY files/start.sh /usr/local/bin/start.sh

USER haproxy
EXPOSE 8080 8404
STOPSIGNAL SIGUSR1
ENTRYPOINT ["sh", "/usr/local/bin/start.sh"]

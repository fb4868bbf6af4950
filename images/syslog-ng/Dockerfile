FROM debian:trixie-slim
LABEL ddsctl.image=syslog-ng

RUN apt-get update \
 && apt-get install -y --no-install-recommends syslog-ng-core \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/syslog-ng.conf /etc/syslog-ng/syslog-ng.conf

USER nobody
EXPOSE 5514 5514/udp
STOPSIGNAL SIGTERM
ENTRYPOINT ["syslog-ng", "--foreground", "--no-caps", "--stderr", "--worker-threads=2", "--cfgfile=/etc/syslog-ng/syslog-ng.conf", "--persist-file=/tmp/syslog-ng.persist", "--pidfile=/tmp/syslog-ng.pid", "--control=/tmp/syslog-ng.ctl"]

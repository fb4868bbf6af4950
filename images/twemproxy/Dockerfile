FROM debian:trixie-slim
LABEL ddsctl.image=twemproxy

RUN apt-get update \
 && apt-get install -y --no-install-recommends nutcracker \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log \
 && mkdir -p /etc/twemproxy

COPY files/twemproxy.yml /etc/twemproxy/twemproxy.yml

USER nobody
EXPOSE 22121 22222
# twemproxy has no SIGTERM handler, so it ignores that signal when it runs as PID 1.
STOPSIGNAL SIGINT
# Debian's build logs to a file by default, but a container logs to standard error, and its root file system may be read-only.
# Statistics are aggregated once a second: the default of 30 s is too slow for a lab.
ENTRYPOINT ["nutcracker", "--conf-file", "/etc/twemproxy/twemproxy.yml", "--stats-port", "22222", "--stats-interval", "1000", "--output", "/dev/stderr"]
CMD ["--verbose", "4"]

FROM debian:trixie-slim
LABEL ddsctl.image=redis-exporter

RUN apt-get update \
 && apt-get install -y --no-install-recommends prometheus-redis-exporter \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
EXPOSE 9121
STOPSIGNAL SIGTERM
ENTRYPOINT ["prometheus-redis-exporter", "-web.listen-address", ":9121"]

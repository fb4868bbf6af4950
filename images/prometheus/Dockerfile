FROM debian:trixie-slim
LABEL ddsctl.image=prometheus

RUN apt-get update \
 && apt-get install -y --no-install-recommends prometheus \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/prometheus.yml /etc/prometheus/prometheus.yml

RUN mkdir -p /prometheus && chown prometheus:prometheus /prometheus
VOLUME /prometheus
WORKDIR /prometheus

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER prometheus
EXPOSE 9090
STOPSIGNAL SIGTERM
ENTRYPOINT ["prometheus", "--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus", "--web.listen-address=:9090"]
CMD ["--storage.tsdb.retention.time=6h"]

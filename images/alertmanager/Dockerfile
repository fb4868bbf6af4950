FROM debian:trixie-slim
LABEL ddsctl.image=alertmanager

RUN apt-get update \
 && apt-get install -y --no-install-recommends prometheus-alertmanager \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/alertmanager.yml /etc/alertmanager/alertmanager.yml

RUN mkdir -p /alertmanager && chown prometheus:prometheus /alertmanager
VOLUME /alertmanager
WORKDIR /alertmanager

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER prometheus
EXPOSE 9093
STOPSIGNAL SIGTERM
ENTRYPOINT ["prometheus-alertmanager", "--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager", "--web.listen-address=:9093", "--cluster.listen-address="]

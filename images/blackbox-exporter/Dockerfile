FROM debian:trixie-slim
LABEL ddsctl.image=blackbox-exporter

RUN apt-get update \
 && apt-get install -y --no-install-recommends prometheus-blackbox-exporter \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/blackbox.yml /etc/blackbox/blackbox.yml

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
EXPOSE 9115
STOPSIGNAL SIGTERM
ENTRYPOINT ["prometheus-blackbox-exporter", "--config.file=/etc/blackbox/blackbox.yml", "--web.listen-address=:9115"]

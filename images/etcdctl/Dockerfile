FROM debian:trixie-slim
LABEL ddsctl.image=etcdctl

RUN apt-get update \
 && apt-get install -y --no-install-recommends etcd-client \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/bin/etcdutl

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
# The container only waits for commands. As the first process, sleep would ignore the stop signal.
ENTRYPOINT ["sh", "-c", "trap 'exit 0' TERM INT; sleep infinity & wait"]

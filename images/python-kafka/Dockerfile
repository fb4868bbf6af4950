FROM debian:trixie-slim
LABEL ddsctl.image=python-kafka

RUN apt-get update \
 && apt-get install -y --no-install-recommends curl python3 python3-confluent-kafka \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY shared/ files/ /usr/lib/python3/dist-packages/
RUN python3 -m compileall -q /usr/lib/python3/dist-packages

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGTERM
ENTRYPOINT ["python3"]

FROM debian:trixie-slim
LABEL ddsctl.image=python

RUN apt-get update \
 && apt-get install -y --no-install-recommends python3 \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/*.py /usr/lib/python3/dist-packages/
COPY files/build-program files/run-program /usr/local/bin/
RUN mv /usr/lib/python3/dist-packages/check.py /usr/local/bin/check \
 && chmod 755 /usr/local/bin/* \
 && python3 -m compileall -q /usr/lib/python3/dist-packages \
 && mkdir -p /program /data && chown nobody:nogroup /program /data \
 && ln -s /program/ddsctl /ddsctl

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGKILL
CMD ["run-program"]

FROM debian:trixie-slim
LABEL ddsctl.image=python

RUN apt-get update \
 && apt-get install -y --no-install-recommends python3 \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/tester.py files/contract.py files/alone.py files/outages.py files/ledger.py files/scripted.py \
     /usr/lib/python3/dist-packages/
COPY files/tier.py files/tier_client.py files/tier_server.py files/tier_settings.py files/tier_trial.py \
     /usr/lib/python3/dist-packages/
COPY files/harness.py files/frozen.py files/runaway.py files/stuck.py files/virtual_time.py \
     /usr/lib/python3/dist-packages/
COPY files/check.py /usr/local/bin/check
COPY files/build-program files/run-program /usr/local/bin/
RUN chmod 755 /usr/local/bin/* \
 && python3 -m compileall -q /usr/lib/python3/dist-packages \
 && mkdir -p /program /data && chown nobody:nogroup /program /data \
 && ln -s /program/ddsctl /ddsctl

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGKILL
CMD ["run-program"]

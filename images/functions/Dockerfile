FROM debian:trixie-slim
LABEL ddsctl.image=functions

RUN apt-get update \
 && apt-get install -y --no-install-recommends python3 \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/function.py files/function_trial.py files/trial_ledger.py files/trial_process.py \
     /usr/lib/python3/dist-packages/
COPY shared/ /usr/lib/python3/dist-packages/
COPY files/checks /checks
RUN python3 -m compileall -q /usr/lib/python3/dist-packages \
 && mkdir -p /data /functions && chown nobody:nogroup /data \
 && ln -s /program/ddsctl /ddsctl

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
VOLUME /data
WORKDIR /functions

# For `ddsctl node`, which labs run in this image. Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["/program/ddsctl", "node", "functions"]

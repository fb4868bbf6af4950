FROM debian:trixie-slim
LABEL ddsctl.image=javascript

RUN apt-get update \
 && apt-get install -y --no-install-recommends nodejs \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log \
 && mkdir -p /program /data && chown nobody:nogroup /program /data

COPY files/build-program files/run-program /usr/local/bin/
RUN chmod 755 /usr/local/bin/*

# Each DNS lookup takes a thread, and by default four slow ones would hold up all others.
ENV UV_THREADPOOL_SIZE=32
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGKILL
CMD ["run-program"]

FROM debian:trixie-slim
LABEL ddsctl.image=ffmpeg

RUN apt-get update \
 && apt-get install -y --no-install-recommends ffmpeg python3 \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY shared/ /usr/lib/python3/dist-packages/
COPY files/ffmpeg /usr/local/bin/ffmpeg
RUN chmod 755 /usr/local/bin/ffmpeg && ln -s ffmpeg /usr/local/bin/ffprobe \
 && python3 -m compileall -q /usr/lib/python3/dist-packages \
 && mkdir -p /work && chown nobody:nogroup /work
VOLUME /work
WORKDIR /work

# For `ddsctl node`, which labs run in this image. Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGTERM
ENTRYPOINT ["ffmpeg", "-hide_banner", "-nostdin"]
CMD ["-version"]

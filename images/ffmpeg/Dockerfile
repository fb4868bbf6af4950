FROM debian:trixie-slim
LABEL ddsctl.image=ffmpeg

RUN apt-get update \
 && apt-get install -y --no-install-recommends ffmpeg \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/ffmpeg /usr/local/bin/ffmpeg
RUN chmod 755 /usr/local/bin/ffmpeg && ln -s ffmpeg /usr/local/bin/ffprobe \
 && mkdir -p /work && chown nobody:nogroup /work
VOLUME /work
WORKDIR /work

# For `ddsctl node`, which labs run in this image. Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
STOPSIGNAL SIGTERM
ENTRYPOINT ["ffmpeg", "-hide_banner", "-nostdin"]
CMD ["-version"]

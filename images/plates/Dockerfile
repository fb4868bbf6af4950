FROM debian:trixie-slim
LABEL ddsctl.image=plates

# Tesseract's second data file (osd.traineddata) only detects page orientation, so it is removed.
RUN apt-get update \
 && apt-get install -y --no-install-recommends tesseract-ocr graphicsmagick fonts-dejavu-core \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/share/tesseract-ocr/5/tessdata/osd.traineddata

# Use one thread per picture: when labs share a few processors, extra threads only wait for each other.
ENV OMP_THREAD_LIMIT=1

RUN mkdir -p /work && chown nobody:nogroup /work
VOLUME /work
WORKDIR /work

# For `ddsctl node`, which labs run in this image. Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
ENTRYPOINT ["tesseract"]
CMD ["--version"]

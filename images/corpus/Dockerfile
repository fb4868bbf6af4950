FROM debian:trixie-slim
LABEL ddsctl.image=corpus

# The program unpacks the text, and is not needed after that.
RUN apt-get update \
 && apt-get install -y --no-install-recommends bible-kjv \
 && mkdir -p /corpus \
 && bible -f 'Gen1:1-Rev22:21' < /dev/null > /corpus/kjv.txt \
 && cp /usr/share/doc/bible-kjv-text/copyright /corpus/COPYRIGHT \
 && test "$(wc -l < /corpus/kjv.txt)" -eq 31102 \
 && cp -al /corpus /usr/share/corpus \
 && apt-get purge -y --auto-remove bible-kjv bible-kjv-text \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/start.sh /usr/local/bin/start.sh
VOLUME /corpus

# For `ddsctl node`, which labs run in this image. Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
ENTRYPOINT ["sh", "/usr/local/bin/start.sh"]
CMD ["/corpus/kjv.txt"]

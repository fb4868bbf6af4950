FROM debian:trixie-slim
LABEL ddsctl.image=retrieval

# The labs' text is only needed to compute its vectors below.
RUN apt-get update \
 && apt-get install -y --no-install-recommends python3-numpy python3-yaml bible-kjv \
 && bible -f 'Gen1:1-Rev22:21' < /dev/null > /text \
 && apt-get purge -y --auto-remove bible-kjv bible-kjv-text \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY fetched/ /tmp/fetched/
COPY files/convert /tmp/convert
RUN mkdir /vectors \
 && tar xzf /tmp/fetched/wordllama-*.tar.gz -C /tmp --strip-components=1 \
 && python3 /tmp/convert /tmp/src/wordllama /vectors \
 && cp /tmp/LICENSE /vectors/ \
 && rm -r /tmp/*

COPY files/questions.txt /questions.txt
COPY files/retrieval /usr/local/bin/retrieval
# With these vectors, an index server starts quickly.
RUN chmod +x /usr/local/bin/retrieval && retrieval prepare /text && rm /text

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 OPENBLAS_NUM_THREADS=1 MALLOC_ARENA_MAX=16
USER nobody
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["retrieval"]

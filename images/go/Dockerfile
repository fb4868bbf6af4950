FROM debian:trixie-slim
LABEL ddsctl.image=go

RUN apt-get update \
 && apt-get install -y --no-install-recommends golang-go \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/share/go-*/test \
 && mkdir -p /program /data && chown nobody:nogroup /program /data

ENV CGO_ENABLED=0 GOCACHE=/program/cache GOFLAGS=-buildvcs=false GOPROXY=off GOTOOLCHAIN=local HOME=/tmp
USER nobody

# With the usual packages in the cache, a build takes about a second.
RUN go build net/http/httputil encoding/json crypto/hmac crypto/md5 hash/fnv log/slog math/rand regexp

COPY files/build-program files/run-program /usr/local/bin/
USER root
RUN chmod 755 /usr/local/bin/*

# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER nobody
STOPSIGNAL SIGKILL
CMD ["run-program"]

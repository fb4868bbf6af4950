FROM debian:trixie-slim
LABEL ddsctl.image=jaeger

# Go's compiler, for the first stage only.
RUN apt-get update \
 && apt-get install -y --no-install-recommends golang-go unzip \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY fetched/ /fetched/
COPY files/jaeger.go files/traces.go files/module files/modules.txt /src/

# Each module goes to its folder in /src/vendor, as after "go mod vendor", so the build needs no network. unzip warns about modules without test data.
WORKDIR /src

RUN mkdir /modules vendor \
 && for zip in /fetched/*.zip; do unzip -q "$zip" -d /modules -x '*/testdata/*' '*_test.go' 2>/dev/null || exit 1; done \
 && sed -n 's/^# \([^ ]*\) \(v[^ ]*\)$/\1 \2/p' modules.txt | while read -r module version; do \
      mkdir -p "vendor/$module" && cp -rl "/modules/$module@$version/." "vendor/$module/" || exit 1; done \
 && mv module go.mod \
 && mv modules.txt vendor/ \
 && rm -r /modules

# Without inlining and debug information, the compiler has much less to do.
ENV CGO_ENABLED=0 GOTOOLCHAIN=local GOCACHE=/tmp/cache GOGC=400 GOFLAGS="-trimpath '-gcflags=all=-l -dwarf=false'"

# A lesson builds the next lab's images while the learner reads, and interrupts that for each measurement. The engine
# keeps only finished steps, so the packages are compiled in parts, in the order of their dependencies.
COPY files/compile-part /src/
RUN sh compile-part 1 10
RUN sh compile-part 2 10
RUN sh compile-part 3 10
RUN sh compile-part 4 10
RUN sh compile-part 5 10
RUN sh compile-part 6 10
RUN sh compile-part 7 10
RUN sh compile-part 8 10
RUN sh compile-part 9 10
RUN sh compile-part 10 10

RUN go build -ldflags='-s -w' -o /out/traces traces.go \
 && go build -ldflags='-s -w' -o /out/jaeger jaeger.go

FROM debian:trixie-slim
LABEL ddsctl.image=jaeger

COPY --from=0 /out/ /usr/local/bin/
COPY files/jaeger.yaml /etc/jaeger.yaml

RUN useradd --system --uid 400 --no-create-home --shell /usr/sbin/nologin jaeger
# Go would start a thread for each processor of the machine.
ENV GOMAXPROCS=2
USER jaeger
EXPOSE 4318 8888 16686
ENTRYPOINT ["jaeger", "--config=/etc/jaeger.yaml"]

FROM debian:trixie-slim
LABEL ddsctl.image=git

RUN apt-get update \
 && apt-get install -y --no-install-recommends git lighttpd \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/lighttpd.conf /etc/lighttpd/git.conf
COPY files/serve.sh /usr/local/lib/git/serve.sh

RUN useradd --system --home-dir /git --shell /usr/sbin/nologin git \
 && mkdir -p /git && chown git:git /git \
 && git config --system init.defaultBranch main \
 && git config --system safe.directory '*' \
 && git config --system pack.threads 2 \
 && git config --system http.receivepack true \
 && git config --system uploadpack.allowAnySHA1InWant true
VOLUME /git
WORKDIR /git

USER git
EXPOSE 8080
STOPSIGNAL SIGINT
ENTRYPOINT ["sh", "/usr/local/lib/git/serve.sh"]

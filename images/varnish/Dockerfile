FROM debian:trixie-slim
LABEL ddsctl.image=varnish

RUN apt-get update \
 && apt-get install -y --no-install-recommends varnish varnish-modules \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log

COPY files/default.vcl /etc/varnish/default.vcl

# Varnish loads compiled configurations from its working folder. A tmpfs does not allow that, so the folder is a volume.
RUN mkdir -p /var/lib/varnish && chown varnish:varnish /var/lib/varnish
VOLUME /var/lib/varnish

# The allocator would keep four heaps for each processor of the machine.
ENV MALLOC_CONF=narenas:8
USER varnish
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["varnishd", "-F", "-j", "none", "-n", "/var/lib/varnish", "-f", "/etc/varnish/default.vcl", "-a", "http=:8080,HTTP"]
CMD ["-s", "malloc,64m"]

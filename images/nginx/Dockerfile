FROM debian:trixie-slim
LABEL ddsctl.image=nginx

RUN apt-get update \
 && apt-get install -y --no-install-recommends nginx \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log \
 && rm -rf /etc/nginx/sites-enabled /etc/nginx/sites-available /etc/nginx/nginx.conf

COPY files/nginx.conf /etc/nginx/nginx.conf
COPY files/default.conf /etc/nginx/conf.d/default.conf
COPY files/start.sh /usr/local/bin/start.sh

USER www-data
EXPOSE 8080 8443 8081
STOPSIGNAL SIGQUIT
ENTRYPOINT ["sh", "/usr/local/bin/start.sh"]

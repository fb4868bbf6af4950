FROM debian:trixie-slim
LABEL ddsctl.image=tools

RUN apt-get update \
 && apt-get install -y --no-install-recommends coreutils curl grep mawk openssh-server redis-tools sed \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /etc/ssh/ssh_host_*

# The home folder is read-only: a program that writes a file fails, instead of leaving it where the learner cannot see it.
RUN useradd --home-dir /var/empty --no-create-home --shell /bin/sh --password '*' learner && mkdir -p /var/empty
COPY files/serve.sh files/sshd_config /etc/tools/

USER learner
ENTRYPOINT ["sh", "/etc/tools/serve.sh"]

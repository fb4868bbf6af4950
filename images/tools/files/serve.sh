# Serves one SSH connection on standard input and output, for the owner of the public key in $1.
set -eu
echo "$1" > /tmp/authorized_keys
ssh-keygen -q -t ed25519 -N '' -f /tmp/host_key
exec /usr/sbin/sshd -i -e -f /etc/tools/sshd_config

#!/bin/sh
# nginx does not read resolv.conf, and each engine has its own name server. Answers expire after a second, because
# containers come and go.
sed -n '/^nameserver [0-9.]*$/ { s/nameserver \(.*\)/resolver \1 valid=1s ipv6=off;/p; q; }' /etc/resolv.conf >/tmp/resolver.conf
exec nginx -e /dev/stderr -g 'daemon off;' "$@"

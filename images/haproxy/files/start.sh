#!/bin/sh
# HAProxy ignores the search list in resolv.conf, but the name server of a Kubernetes cluster knows only full names.
# DOMAIN is the rest of such a name, for example .shop.svc.cluster.local. On a container engine, it is empty.
if [ -n "${KUBERNETES_SERVICE_HOST:-}" ]; then
	DOMAIN=${DOMAIN-$(sed -n 's/^search \([^ ]*\).*/.\1/p' /etc/resolv.conf)}
	export DOMAIN
fi
exec haproxy -W -db -f /etc/haproxy/threads.cfg -f /etc/haproxy/haproxy.cfg "$@"

#!/usr/bin/env bash
# Compares `ddsctl lab status` with `docker compose ps`. Usage: bench/status.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh
# shellcheck source=bench/lab.sh
. bench/lab.sh

status() {
	if [ "$1" = ddsctl ]; then timed "$ddsctl" lab status "$name"; else project ps; fi
	local listed
	listed=$(grep -cE '(redis-[0-9]+|twemproxy).* (running|ready|Up)\b' "$work/output" || true)
	valid "${title[$1]}" "$listed == $nodes" "listed $listed of $nodes running containers"
}

# Each program reports on a lab that it has just started itself. The ratio differs between machines. ddsctl skips a
# health check if the engine or `lab up` has just seen that check pass.
explain Status "\`lab status\` is compared with \`docker compose ps\`. ddsctl also runs the lab's readiness probes."
measure status/early "show the status of sharded-redis, at once" s less
measure status "show its status, 2 s later" s less

while another 7; do
	for who in $(in_turn ddsctl compose); do
		up "$who"
		status "$who"
		sample status/early "${title[$who]}" "$wall"
		sleep 2
		status "$who"
		sample status "${title[$who]}" "$wall"
		down "$who"
	done
done

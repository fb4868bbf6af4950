#!/usr/bin/env bash
# Compares a switch to another variant with `docker compose up` on the changed file. Usage: bench/switch.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh
# shellcheck source=bench/lab.sh
. bench/lab.sh

# A learner's copy lacks the variant's file, which ddsctl takes from its catalogue.
cp labs/ch*/sharded-redis/twemproxy-eject.yml "$work"
echo "configs: {twemproxy: {file: '$work/twemproxy-eject.yml'}}" >"$work/eject.yaml"

# ejecting prints 1 if the running proxy has the variant's setting, and 0 otherwise.
ejecting() { docker exec "$name-twemproxy-1" cat /etc/twemproxy/twemproxy.yml | grep -c '^ *auto_eject_hosts: true' || true; }

switch() {
	valid "${title[$1]}" "$(ejecting) == 0" "had the new configuration before the switch"
	if [ "$1" = ddsctl ]; then
		timed "$ddsctl" lab apply "$name" --variant eject --keep-faults
	else
		project -f "$work/eject.yaml" up --detach --wait --force-recreate --no-deps twemproxy
	fi
	valid "${title[$1]}" "$(ejecting) == 1" "did not apply the new configuration"
}

# The dashboard switches a variant with the same command. No fault is active.
explain Switching "\`lab apply --variant\` is compared with \`docker compose up\`. Both replace the proxy."
measure switch "switch sharded-redis to another variant" s less

while another 7; do
	for who in $(in_turn ddsctl compose); do
		up "$who"
		sleep 2 # until the helpers have started
		switch "$who"
		sample switch "${title[$who]}" "$wall"
		down "$who"
	done
done

#!/usr/bin/env bash
# Compares `ddsctl lab up`, `lab status` and `lab down` with Docker Compose, on the same Compose files. Usage: bench/up.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

many=20
[ -z "$quick" ] || many=2
name=bench-up-$$ lab=$work/sharded nodes=4
declare -A title=([ddsctl]=ddsctl [compose]="Docker Compose")
need_compose
project() { timed "${compose[@]}" -p "$name" -f "$lab/compose.yaml" "$@"; }
clean_up() {
	"$ddsctl" lab down "$name" >/dev/null 2>&1
	"${compose[@]}" -p "$name" down --volumes >/dev/null 2>&1
}

# containers FLAG...: prints the names of the project's containers.
containers() { docker ps --filter "label=com.docker.compose.project=$name" --format '{{.Names}}' "$@"; }

up() {
	if [ "$1" = ddsctl ]; then timed "$ddsctl" lab up "$lab" --name "$name"; else project up --detach --wait; fi
	local running
	running=$(containers --filter status=running | grep -cv -- -ddsctl- || true) # without the helpers
	valid "${title[$1]}" "$running == $nodes" "started $running of $nodes containers"
}

status() {
	if [ "$1" = ddsctl ]; then timed "$ddsctl" lab status "$name"; else project ps; fi
	local listed
	listed=$(grep -cE '(redis-[0-9]+|twemproxy).* (running|ready|Up)\b' "$work/output" || true)
	valid "${title[$1]}" "$listed == $nodes" "listed $listed of $nodes running containers"
}

down() {
	if [ "$1" = ddsctl ]; then timed "$ddsctl" lab down "$name"; else project down --volumes; fi
	local left
	left=$(containers --all && docker network ls --filter "label=com.docker.compose.project=$name" --format '{{.Name}}')
	valid "${title[$1]}" "${#left} == 0" "did not remove $left"
}

explain Labs "\`lab up\`, \`lab status\` and \`lab down\` are compared with \`docker compose up --detach --wait\`, \`ps\` and \`down --volumes\`, on the same Compose file, \
with the images present. sharded-redis has four containers, and its proxy waits for three shards. Compose waits for the engine's health checks, here one per second; ddsctl runs them itself. \
The $many containers are Redis servers without health checks. ddsctl also starts and stops two helpers. \
The ratio for \`lab status\` differs between machines. ddsctl's process takes more than twice as long to start as Compose's, because it initialises more libraries. \
It also tries the readiness probes, and runs any health check that the engine has not run yet. If \`lab up\` ends before the engine's first checks, that can triple its time."
measure up/sharded "start the lab sharded-redis" s less
measure status/early "show its status, at once" s less
measure status "show its status, 2 s later" s less
measure down "remove it" s less
measure up/many "start $many containers" s less

# Use free ports, because a running lab may occupy the fixed ones.
timed "$ddsctl" lab init sharded-redis "$lab"
sed -i -E 's/127\.0\.0\.1:[0-9]+:/127.0.0.1::/; s/interval: .*/interval: 1s/' "$lab/compose.yaml"
for who in ddsctl compose; do # not recorded: builds the images and fills the page cache
	up "$who"
	down "$who"
done
while another 7; do
	for who in $(in_turn ddsctl compose); do
		up "$who"
		sample up/sharded "${title[$who]}" "$wall"
		status "$who"
		sample status/early "${title[$who]}" "$wall"
		sleep 2
		status "$who"
		sample status "${title[$who]}" "$wall"
		down "$who"
		sample down "${title[$who]}" "$wall"
	done
done

lab=$work/many nodes=$many
mkdir "$lab"
cat >"$lab/compose.yaml" <<COMPOSE
services:
  redis:
    image: ddsctl/redis
    read_only: true
    cap_drop: [ALL]
    mem_limit: 64m
    deploy: {replicas: $many}
COMPOSE
while another 5; do
	for who in $(in_turn ddsctl compose); do
		up "$who"
		sample up/many "${title[$who]}" "$wall"
		down "$who"
	done
done

#!/usr/bin/env bash
# Compares `ddsctl lab up` and `lab down` with Docker Compose, on the same Compose files. Usage: bench/up.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh
# shellcheck source=bench/lab.sh
. bench/lab.sh

many=20
[ -z "$quick" ] || many=2

# Both programs use the same Compose file, and the images are already built. The lab sharded-redis has three Redis
# servers, and a proxy that waits until they are healthy. The other lab has only Redis servers.
explain Labs "\`lab up\` and \`lab down\` include two helper containers. Compose waits for the engine's health \
checks, which run once per second, whereas ddsctl runs them itself. The $many containers have no health checks."
measure up/sharded "start the lab sharded-redis" s less
measure down "remove it" s less
measure up/many "start $many containers" s less

while another 7; do
	for who in $(in_turn ddsctl compose); do
		up "$who"
		sample up/sharded "${title[$who]}" "$wall"
		sleep 2 # a lab is seldom removed while its helpers are still starting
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

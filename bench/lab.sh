# shellcheck shell=bash
# Sourced by the benchmarks of labs, after measure.sh: starts and removes a copy of sharded-redis, with ddsctl or with Docker Compose.
# shellcheck disable=SC2154 # measure.sh sets work, ddsctl and compose

name=bench-up-$$ lab=$work/sharded nodes=4
declare -A title=([ddsctl]=ddsctl [compose]="Docker Compose")
need_compose
project() { timed "${compose[@]}" -p "$name" -f "$lab/compose.yaml" "$@"; }
clean_up() {
	"$ddsctl" lab down "$name" --volumes >/dev/null 2>&1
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

down() {
	if [ "$1" = ddsctl ]; then timed "$ddsctl" lab down "$name" --volumes; else project down --volumes; fi
	local left
	left=$(containers --all && docker network ls --filter "label=com.docker.compose.project=$name" --format '{{.Name}}')
	valid "${title[$1]}" "${#left} == 0" "did not remove $left"
}

# Use free ports, because a running lab may occupy the fixed ones.
timed "$ddsctl" lab init sharded-redis "$lab"
sed -i -E 's/127\.0\.0\.1:[0-9]+:/127.0.0.1::/; s/interval: .*/interval: 1s/' "$lab/compose.yaml"
for who in ddsctl compose; do # not recorded: builds the images and fills the page cache
	up "$who"
	down "$who"
done

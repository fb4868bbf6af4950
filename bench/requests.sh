#!/usr/bin/env bash
# Measures the cost of reading a lab's requests: the throughput of a saturated lab with and without `lab watch`. Usage: bench/requests.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

seconds=3 connections=64
[ -z "$quick" ] || seconds=1 connections=1
name=bench-requests-$$ watcher=''
clean_up() {
	end "$watcher"
	"$ddsctl" lab down "$name" >/dev/null 2>&1
}

# send PROGRAM: lets the lab's client send requests, and sets $sent and $per_second.
send() {
	timed "$ddsctl" traffic start "$name" --name measured --target "http://web:8080/pages/{key}" --closed --connections "$connections"
	sleep "$seconds"
	timed "$ddsctl" traffic stop "$name" measured -o json
	sent=$(figure total_sent) per_second=$(figure succeeded)
	valid "$1" "$(figure total_succeeded) > 0 && $(figure total_failed) == 0" "reports errors, or no responses"
}

mkdir "$work/lab"
echo 'services: {web: {image: ddsctl/node, command: [node, web]}}' >"$work/lab/compose.yaml"
cat >"$work/lab/lab.yaml" <<'LAB'
version: 1
title: A busy link
disposable: true
services: {web: {kind: web}}
workloads: [{name: first, target: "http://web:8080/", arrival: {rate: 1}}]
LAB
timed "$ddsctl" lab up "$work/lab" --name "$name"
timed "$ddsctl" traffic stop "$name"

# Like the dashboard, `lab watch` reads the requests on the lab's links. The client, the server and ddsctl share the
# machine's cores.
explain Watching "A lab's client saturates a web server, with and without \`lab watch\`."
measure watched "requests per second of a watched lab" /s more
while another 11; do
	for who in $(in_turn ddsctl unwatched); do
		if [ "$who" = unwatched ]; then
			send "the unwatched lab"
		else
			: >"$work/snapshots"
			"$ddsctl" lab watch "$name" -o json >"$work/snapshots" &
			watcher=$!
			await '"name":"requests"' cat "$work/snapshots"
			sleep 1 # do not measure its start
			send "the watched lab"
			sleep 1 # for the last Snapshot
			end "$watcher"
			watcher=
			# Under this load the wire samples, so its count is an estimate.
			counted=$({ echo 0; grep -oE '"total":[0-9.e+]+' "$work/snapshots" | cut -d: -f2 || true; } | sort -g | tail -n 1)
			valid "lab watch" "$counted >= 0.8 * $sent && $counted <= 1.2 * $sent" "counted $counted of $sent requests"
		fi
		sample watched "$who" "$per_second"
	done
done

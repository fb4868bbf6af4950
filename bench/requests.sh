#!/usr/bin/env bash
# Measures the cost of reading a lab's requests: the throughput of a saturated lab with and without `lab watch`, the wire's processor time compared with
# tcpdump's, and its memory with many connections. Needs root, and an engine on this machine. Usage: bench/requests.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/peers.sh
. bench/peers.sh
# shellcheck source=bench/measure.sh
. bench/measure.sh

rate=2000 many=10000 burst=3 window=10
[ -z "$quick" ] || window=3
name=bench-requests-$$
watcher='' dumper=''

# end PID: stops a program that this script has started.
end() { [ -z "$1" ] || { kill "$1" && wait "$1"; } 2>/dev/null || true; }
clean_up() {
	end "$watcher"
	end "$dumper"
	"$ddsctl" lab down "$name" >/dev/null 2>&1
}

# await FILE TEXT: waits until a program has written the text.
await() {
	for _ in $(seq 300); do
		if grep -q "$2" "$1"; then return; fi
		sleep 0.1
	done
	say "'$2' is missing in: $(tail -n 3 "$1")"
	return 1
}

start_watching() {
	: >"$work/snapshots"
	"$ddsctl" lab watch "$name" -o json >"$work/snapshots" &
	watcher=$!
	await "$work/snapshots" '"name":"requests"'
	sleep 1 # do not measure its start
}
stop_watching() { end "$watcher" && watcher=; }

# highest NAME: prints the highest value with that name in the Snapshots, or 0.
highest() { { echo 0; grep -oE "\"$1\":[0-9.e+-]+" "$work/snapshots" | cut -d: -f2 || true; } | sort -g | tail -n 1; }

# send NODE SECONDS FLAG...: lets the lab's client send requests, and sets $sent and $succeeded (per second).
send() {
	timed "$ddsctl" traffic start "$name" --name measured --target "http://$1:8080/pages/{key}" "${@:3}"
	sleep "$2"
	timed "$ddsctl" traffic stop "$name" measured -o json
	sent=$(figure total_sent <"$work/output") succeeded=$(figure succeeded <"$work/output")
}

mkdir -p "$work/lab"
cat >"$work/lab/compose.yaml" <<'COMPOSE'
services:
  fast: {image: ddsctl/node, command: [node, web]}
  slow: {image: ddsctl/node, command: [node, web, --latency, 4s]}
COMPOSE
cat >"$work/lab/lab.yaml" <<'LAB'
version: 1
title: Busy links
services: {fast: {kind: web}, slow: {kind: web}}
workloads: [{name: first, target: "http://fast:8080/", arrival: {rate: 1}}]
LAB
timed "$ddsctl" lab up "$work/lab" --name "$name"
timed "$ddsctl" traffic stop "$name"
wire=$(helper_pid "$name" wire)

section "Reading requests" "A lab's client sends HTTP requests to a web server while \`lab watch\` runs. The throughput is that of 64 connections in a closed loop. The processor time is that of the whole wire, and of \`tcpdump -w /dev/null\` on the same packets, as a percentage of one processor; neither includes the kernel's copying of the packets. A round counts only if both saw all requests."
measure requests/throughput "requests per second of a saturated lab" /s more 0.95 unwatched
measure requests/cpu "processor time at $rate requests per second" % less 2 tcpdump
measure requests/memory "the wire's peak memory with $many connections (goal: below 100 MB, which is 95.4 MiB)" bytes less
because unwatched "The wire and \`lab watch\` use the same processors as the lab."
because tcpdump "It only passes the packets on, and wakes up about once a second. The wire follows connections, parses and counts requests, and also reports the lab's counters and statistics twice a second."

# ---- throughput ----

while another 130 3 15; do
	for who in $(in_turn ddsctl unwatched); do
		[ "$who" = unwatched ] || start_watching
		send fast "$burst" --closed --connections 64
		sample requests/throughput "$who" "$succeeded"
		[ "$who" != unwatched ] || continue
		sleep 1 # for the last Snapshot
		stop_watching
		compute "$(highest total) / $sent" >>"$work/estimates" && echo >>"$work/estimates"
		highest sampled >>"$work/sampled"
	done
done
note "In the saturated lab, the wire counted $(median <"$work/estimates" | xargs printf %.2f) times as many requests as the client. It sampled in $(grep -cvx 0 "$work/sampled" || true) of $(wc -l <"$work/sampled") rounds."

# ---- processor time ----

if found tcpdump; then
	while another 60 2 4; do
		start_watching
		: >"$work/tcpdump"
		nsenter --target "$(helper_pid "$name" client)" --net "$path" -p -i eth0 -w /dev/null tcp port 8080 2>"$work/tcpdump" &
		dumper=$!
		await "$work/tcpdump" listening
		ours=$(runtime_of "$wire") theirs=$(runtime_of "$dumper") began=$EPOCHREALTIME
		send fast "$window" --rate "$rate"
		took=$(compute "$EPOCHREALTIME - $began")
		ours=$(compute "$(runtime_of "$wire") - $ours") theirs=$(compute "$(runtime_of "$dumper") - $theirs")
		sleep 2 # until both have received the last packets
		stop_watching
		end "$dumper" && dumper=
		packets=$(sed -n 's/ packets captured//p' "$work/tcpdump") counted=$(highest total)
		if ((sent >= rate * window * 98 / 100 && counted == sent && packets >= 2 * sent)) && grep -q '^0 packets dropped' "$work/tcpdump"; then
			sample requests/cpu ddsctl "$(compute "100 * $ours / $took")"
			sample requests/cpu tcpdump "$(compute "100 * $theirs / $took")"
		else
			note "Round $round is left out: of $((rate * window)) requests, the client sent $sent and the wire read $counted; tcpdump read $packets packets."
		fi
	done
fi

# ---- memory: the server is slow, so every connection has an open request and none is left out by sampling ----

start_watching
send slow 20 --closed --connections "$many" --timeout 30s
stop_watching
if (($(highest connections) >= many)); then
	sample requests/memory ddsctl "$(resident "$wire" VmHWM)"
else
	note "The memory is left out: the wire saw only $(highest connections) connections."
fi

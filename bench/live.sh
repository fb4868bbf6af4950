#!/usr/bin/env bash
# Measures the cost of observing a lab with 10 and 100 nodes under traffic: the dashboard compared with other programs that show containers, telemetry,
# the helpers' memory, `lab status`, and a scenario; also frames of the dashboard with up to 500 simulated nodes. Needs tmux, and an engine on this machine.
# Usage: bench/live.sh [NODES...]
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/peers.sh
. bench/peers.sh
# shellcheck source=bench/measure.sh
. bench/measure.sh

sizes=("$@")
[ $# -gt 0 ] || sizes=(10 100)
[ -z "$quick" ] || [ $# -gt 0 ] || sizes=(10)
window=10 settle=3 replayed=6
[ -z "$quick" ] || window=3 settle=3 replayed=4
name=bench-live-$$
tmux=$(packaged tmux tmux) || { say "tmux is not installed, and the dashboards need a terminal"; exit 1; }
clean_up() {
	"$tmux" -S "$work/tmux" kill-server 2>/dev/null
	"$ddsctl" lab down "$name" >/dev/null 2>&1
}

# show TITLE COMMAND...: runs a program in its own terminal, and writes its process ID to the file pid.TITLE.
show() {
	local title=$1
	shift
	"$tmux" -S "$work/tmux" -f /dev/null -u new-session -d -s "$title" -x 160 -y 48 \
		"env LANG=C.UTF-8 TERM=xterm-256color sh -c 'echo \$\$ >$work/pid.$title; exec $*' 2>$work/words.$title"
	for _ in $(seq 100); do
		if [ -s "$work/pid.$title" ]; then return; fi
		sleep 0.05
	done
	return 1
}

# hide TITLE: stops the program. It fails if the program has already ended.
hide() { "$tmux" -S "$work/tmux" kill-session -t "$1" 2>/dev/null || { say "$1 ended by itself: $(tail -n 3 "$work/words.$1")" && return 1; }; }

# ---- simulated nodes ----

section "The dashboard's frames" "The time to compute a complete frame of 200 by 60 cells for simulated labs; and the processor time of \`ddsctl dash\` while it shows such a lab with two Snapshots per second, as a percentage of one processor."
go build -o "$work/recording" ./bench/recording
for n in 10 100 500; do
	measure "frame/$n" "a frame, $n nodes" s less
	measure "replay/$n" "\`ddsctl dash --replay FILE\`, $n nodes" % less
done
go test ./tui -run '^$' -bench '^BenchmarkFrame$' -benchtime 0.3s -count "$([ -n "$quick" ] && echo 1 || echo 5)" >"$work/frames" || { cat "$work/frames" >&2 && exit 1; }
while read -r n nanoseconds; do
	sample "frame/$n" ddsctl "$(compute "$nanoseconds / 1e9")"
done < <(sed -nE 's,^BenchmarkFrame/nodes=([0-9]+)\S*\s+[0-9]+\s+([0-9.]+) ns/op.*,\1 \2,p' "$work/frames")
for n in 10 100 500; do
	"$work/recording" "$n" $((replayed + settle + 10)) >"$work/$n.jsonl"
	show "replay$n" "$ddsctl" dash --replay "$work/$n.jsonl"
	sleep "$settle" # do not measure its start
	pid=$(cat "$work/pid.replay$n")
	before=$(runtime_of "$pid") began=$EPOCHREALTIME
	sleep "$replayed"
	after=$(runtime_of "$pid") ended=$EPOCHREALTIME
	if hide "replay$n"; then sample "replay/$n" ddsctl "$(compute "100 * ($after - $before) / ($ended - $began)")"; fi
done

# ---- live nodes ----

section "Watching live nodes" "A lab of web servers under 50 requests per second, observed for $window s at a time, on a terminal of 160 by 48. The values for ddsctl include the wire, which reads the nodes' statistics. Percentages refer to one processor. The engine's processor time is that of dockerd during the measurement."
because ctop "It only shows containers: no links, no traffic, and no statistics of the components."
because "docker compose" "It is a smaller program, and only asks the engine. \`lab status\` also reads the lab's files, checks for expired faults, and tries each node's readiness probe."
watchers=(ddsctl)
declare -A command=([ddsctl]="$ddsctl dash $name")
for peer in ctop lazydocker; do
	if found "$peer"; then
		watchers+=("$peer")
		command[$peer]=$path
	fi
done
compose=()
if line=$(compose_v2); then read -ra compose <<<"$line"; fi
engine=$(engine_pid) || engine=

mkdir -p "$work/lab"
cat >"$work/lab/lab.yaml" <<'LAB'
version: 1
title: Many nodes
services:
  web:
    kind: web
    ready: [{http: {port: 8080, path: /readyz}}]
    stats: {reader: prometheus, port: 8080}
links: [{from: client, to: web, port: 8080}]
workloads: [{name: visitors, target: "http://web:8080/", arrival: {rate: 50}, timeout: 2s}]
LAB
cat >"$work/scenario.yaml" <<'SCENARIO'
version: 1
title: One of many is lost
lab: ./lab
phases:
  - {name: steady, for: 4s}
  - {name: loss, for: 4s, steps: [{name: kill, inject: [kill, web-1]}]}
  - {name: recovery, for: 2s, steps: [{heal: kill}]}
expect: [errors < 5% during steady]
SCENARIO
timeline=10 # total duration of its phases in seconds

# watched N: measures the programs one after another while they show the lab with N nodes.
watched() {
	local who pids before after engine_before engine_after began ended wire
	wire=$(helper_pid "$name" wire)
	while another 80 2 $(($1 > 10 ? 2 : 3)); do
		for who in $(in_turn "${watchers[@]}"); do
			show "$who" "${command[$who]}" || continue
			sleep "$settle" # do not measure its start
			pids=("$(cat "$work/pid.$who")")
			[ "$who" != ddsctl ] || pids+=("$wire")
			before=$(runtime_of "${pids[@]}") engine_before=$(cpu_of "$engine") began=$EPOCHREALTIME
			sleep "$window"
			after=$(runtime_of "${pids[@]}") engine_after=$(cpu_of "$engine") ended=$EPOCHREALTIME
			hide "$who" || continue
			sample "dash/$1" "$who" "$(compute "100 * ($after - $before) / ($ended - $began)")"
			[ -z "$engine" ] || sample "engine/$1" "$who" "$(compute "100 * ($engine_after - $engine_before) / ($ended - $began)")"
		done
	done
}

for n in "${sizes[@]}"; do
	cat >"$work/lab/compose.yaml" <<-COMPOSE
		services:
		  web:
		    image: ddsctl/node
		    command: [node, web, --name, web]
		    read_only: true
		    cap_drop: [ALL]
		    mem_limit: 64m
		    deploy: {replicas: $((n - 1))}
	COMPOSE
	dash_goal=''
	[ "$n" != 10 ] || dash_goal=6
	measure "dash/$n" "processor, $n nodes" % less "$dash_goal" ctop
	measure "engine/$n" "the engine's processor time, $n nodes" % less
	measure "status/$n" "\`lab status\` and \`ps\`, $n nodes" s less
	measure "start/$n" "\`ddsctl version\`, the part of \`lab status\` that starts the program, $n nodes" s less
	measure "faulty/$n" "\`lab status\` during a fault, when it also asks the wire, $n nodes" s less
	measure "telemetry/$n" "telemetry (\`lab watch\`, two Snapshots per second): processor time per node and second, $n nodes" s less
	measure "wire/$n" "memory of the wire helper, $n nodes" bytes less
	measure "client/$n" "memory of the client helper, $n nodes" bytes less
	timed "$ddsctl" lab up "$work/lab" --name "$name"
	say "$n nodes are up after $wall s"
	watched "$n"
	while another 8 3 31; do
		if timed "$ddsctl" lab status "$name"; then sample "status/$n" ddsctl "$wall"; fi
		if timed "$ddsctl" version; then sample "start/$n" ddsctl "$wall"; fi
		if [ ${#compose[@]} -gt 0 ] && timed "${compose[@]}" -p "$name" ps; then sample "status/$n" "docker compose" "$wall"; fi
	done
	wire=$(helper_pid "$name" wire) client=$(helper_pid "$name" client)
	while another 24 2 3; do
		before=$(cpu_of "$wire")
		# Without --foreground, timeout sends the signal twice, and the second one kills ddsctl.
		timed timeout --foreground --preserve-status --signal INT "$window" "$ddsctl" lab watch "$name" -o json || continue
		after=$(cpu_of "$wire")
		sample "telemetry/$n" ddsctl "$(compute "($cpu + $after - $before) / $wall / $n")"
		sample "wire/$n" ddsctl "$(resident "$wire" VmRSS)"
		sample "client/$n" ddsctl "$(resident "$client" VmRSS)"
	done
	own=$(resident "$wire" RssAnon)
	note "With $n nodes, $(compute "int($own / 1048576 + 0.5)") MiB of the wire's memory are private. The rest is the executable, of which all containers share one copy."
	timed "$ddsctl" fault inject pause "$name" web-1
	while another 3 3 9; do
		if timed "$ddsctl" lab status "$name"; then sample "faulty/$n" ddsctl "$wall"; fi
	done
	timed "$ddsctl" fault heal "$name" --all
done

n=${sizes[-1]}
section "A scenario with $n nodes" "A scenario of ten seconds on a running lab, in which a node is killed and restarted. The table shows what \`ddsctl scenario run\` needs in addition."
measure scenario/beyond "time in addition to the phases" s less
measure scenario/cpu "processor time" s less
measure scenario/memory "memory" bytes less
while another 40 1 2; do
	if timed "$ddsctl" scenario run "$work/scenario.yaml" --name "$name" --out "$work/runs"; then
		sample scenario/beyond ddsctl "$(compute "$wall - $timeline")"
		sample scenario/cpu ddsctl "$cpu"
		sample scenario/memory ddsctl "$memory"
	else
		tail -n 20 "$work/output" >&2
		note "An expectation failed in one of the runs."
	fi
done

# shellcheck shell=bash
# Sourced by the scripts in this folder, after peers.sh: functions to measure something and to record the results for bench/report.
# BENCH_QUICK=1 makes all measurements very short, to test the scripts. The results are then not meaningful.

quick=${BENCH_QUICK:-}
work=$(mktemp -d)
results=${BENCH_RESULTS:-$work/results}
ddsctl=${DDSCTL:-$PWD/bin/ddsctl}
export XDG_STATE_HOME=$work/state

# finish runs at the end of every script. Scripts can define clean_up for their own cleanup.
clean_up() { :; }
finish() {
	local code=$?
	trap - EXIT
	set +e
	clean_up
	if [ -z "${BENCH_RESULTS:-}" ] && [ "$code" = 0 ]; then go run ./bench/report "$results"; fi
	rm -rf "$work"
	exit "$code"
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

say() { echo "$*" >&2; }

[ -x "$ddsctl" ] || make build >&2
go build -o "$work/meter" ./bench/meter

# ---- record results ----

# record NAME VALUE...: writes a JSON object with string values.
record() {
	local text='' value
	while [ $# -gt 1 ]; do
		value=${2//\\/\\\\}
		value=${value//\"/\\\"}
		text+="${text:+,}\"$1\":\"${value//[$'\n\t\r']/ }\""
		shift 2
	done
	echo "{$text}" >>"$results"
}

subject=ddsctl # the program whose results are compared with the others

section() { record kind section title "$1" text "$2"; }

# measure NAME TEXT UNIT less|more [GOAL PEER]: defines a measure, and whether lower or higher is better. GOAL is the target ratio to PEER.
measure() { record kind measure name "$1" text "$2" unit "$3" better "$4" ours "$subject" ${5:+goal "$5" peer "$6"}; }

# sample MEASURE SUBJECT VALUE: records the result of one run. If it is not a number, it is reported and left out.
sample() {
	if [[ $3 =~ ^[0-9.]+(e[-+]?[0-9]+)?$ ]]; then record kind sample name "$1" subject "$2" value "$3"; else say "no valid result for $1 of $2: '$3'"; fi
}

# because PEER TEXT: the reason to print if the peer is better.
because() { record kind because peer "$1" text "$2"; }
note() { record kind note text "$1"; }

# program NAME [VERSION]: records a peer's version. Without a version, the peer could not be installed.
program() { record kind program name "$1" text "${2:-}"; }

# found PEER: succeeds if the peer is available, and sets $path. It records the result in any case.
found() {
	if path=$(peer "$1"); then program "$1" "$(version_of "$path")"; else program "$1" && return 1; fi
}

# values MEASURE SUBJECT: prints the recorded values, one per line.
values() { sed -nE "s|.*\"kind\":\"sample\",\"name\":\"$1\",\"subject\":\"$2\",\"value\":\"([^\"]*)\".*|\1|p" "$results"; }

# median prints the median of the numbers on standard input, one per line.
median() { sort -g | awk '{ v[NR] = $1 } END { if (NR) print (NR % 2) ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2 }'; }

# compute EXPRESSION: prints the value of an awk expression.
compute() { awk "BEGIN { printf \"%.9g\", $1 }"; }

# ---- measure ----

# another SECONDS LEAST MOST: succeeds if another round should be measured: at least LEAST rounds, then as many as fit into the time, but at most MOST.
round=0
another() {
	local seconds=$1 least=$2 most=$3
	if [ -n "$quick" ]; then seconds=$((seconds / 8)) least=1 most=2; fi
	[ "$round" -gt 0 ] || rounds_began=$SECONDS
	if [ "$round" -lt "$least" ] || { [ "$round" -lt "$most" ] && [ $(((SECONDS - rounds_began) * (round + 1))) -le $((seconds * round)) ]; }; then
		round=$((round + 1))
		return 0
	fi
	round=0
	return 1
}

# in_turn NAME...: prints the names, starting with a different one in each round.
in_turn() {
	local first=$(((round + $# - 1) % $#))
	echo "${@:first+1}" "${@:1:first}"
}

# shellcheck disable=SC2034 # the callers read them
# timed COMMAND...: runs a program without printing its output. It sets $wall (elapsed seconds), $cpu (seconds of processor time) and $memory (peak, in bytes).
timed() {
	if ! "$work/meter" "$work/meter.out" "$@" >"$work/output" 2>"$work/errors"; then
		say "failed: $*"
		tail -n 5 "$work/errors" >&2
		return 1
	fi
	read -r wall cpu memory <"$work/meter.out"
}

# cpu_of PID...: prints the total processor time of processes in seconds, see proc(5). Processes that have ended are ignored.
cpu_of() {
	local pid
	for pid; do sed 's/.*) //' "/proc/$pid/stat" 2>/dev/null || true; done |
		awk -v hz="$(getconf CLK_TCK)" '{ ticks += $12 + $13 } END { printf "%.2f\n", ticks / hz }'
}

# runtime_of PID...: prints the processor time of the living threads of processes in seconds. The ticks of cpu_of are too coarse for a program that
# uses less than one per second.
runtime_of() {
	local pid
	for pid; do cat "/proc/$pid/task/"*/schedstat 2>/dev/null || true; done | awk '{ sum += $1 } END { printf "%.6f\n", sum / 1e9 }'
}

# resident PID KEY: prints a value from /proc/PID/status, in bytes.
resident() { awk -v key="$2:" '$1 == key { printf "%.0f\n", $2 * 1024 }' "/proc/$1/status"; }

# figure NAME: prints the first number with that name in the JSON on standard input.
figure() { grep -oE "\"$1\": ?[0-9.e+-]+" | head -n 1 | sed -E 's/.*: ?//'; }

# helper_pid LAB HELPER: prints the process ID of a lab's helper on this machine.
helper_pid() { docker inspect --format '{{.State.Pid}}' "$1-ddsctl-$2-1"; }

# engine_pid prints the engine's process ID if it runs on this machine. The PID file is next to the socket.
engine_pid() {
	local socket=${DOCKER_HOST:-unix:///var/run/docker.sock}
	cat "$(sed -E 's,^unix://,,; s,\.sock$,.pid,' <<<"$socket")" 2>/dev/null
}

# shellcheck shell=bash
# Sourced by the benchmarks in this folder: functions to measure something, to check that it was done, and to record the results for bench/report.
# BENCH_QUICK=1 measures one short round, to test the scripts. The results are then not meaningful.

# shellcheck source=bench/peers.sh
. bench/peers.sh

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
	if [ -z "${BENCH_RESULTS:-}" ] && [ "$code" = 0 ]; then go run ./bench/report "$results" || code=1; fi
	rm -rf "$work"
	exit "$code"
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# fail TEXT: ends the script.
fail() {
	echo "$0: $*" >&2
	exit 1
}

[ -x "$ddsctl" ] || make build >&2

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

record kind script name "$(basename "$0" .sh)"

# explain TITLE TEXT: adds a paragraph about what is measured, and with which settings.
explain() { record kind explanation name "$1" text "$2"; }

# measure NAME TEXT UNIT less|more: defines a measure, and whether lower or higher is better. It gets a row for each peer.
measure() { record kind measure name "$1" text "$2" unit "$3" better "$4"; }

# sample MEASURE PROGRAM VALUE: records the result of one run, or why it is invalid. First check the run with `valid`.
sample() {
	if [ -n "$invalid" ]; then
		echo "$0: $invalid" >&2
		record kind invalid name "$1" text "$invalid"
		invalid=
		return
	fi
	[[ $3 =~ ^[0-9.]+(e[-+]?[0-9]+)?$ ]] || fail "the result of $2 for $1 is not a number: '$3'"
	record kind sample name "$1" subject "$2" value "$3"
}

# need PEER: sets $path to the peer's program, and records its version.
need() {
	path=$(peer "$1") || fail "$1 is missing and cannot be installed; put it on the PATH"
	record kind program name "$1" text "$(version_of "$path")"
}

# need_compose sets the array `compose` to the command of Docker Compose, and records its version.
# BENCH_COMPOSE_VERSION names the version of a build that only calls itself "dev", as conda-forge's does.
need_compose() {
	path=$(compose_v2)
	read -ra compose <<<"$path"
	record kind program name "Docker Compose" text "${BENCH_COMPOSE_VERSION:-$("${compose[@]}" version --short)}"
}

# ---- measure ----

# another ROUNDS: counts the rounds of a loop in $round, and fails after the last one.
round=0
another() {
	round=$((round + 1))
	[ "$round" -gt "$1" ] || { [ -n "$quick" ] && [ "$round" -gt 1 ]; } || return 0
	round=0
	return 1
}

# in_turn NAME...: prints the names, starting with a different one in each round.
in_turn() {
	local first=$(((round + $# - 1) % $#))
	echo "${@:first+1}" "${@:1:first}"
}

# valid PROGRAM CONDITION PROBLEM: makes the next sample invalid, unless an awk condition proves that the program did its work. A missing value proves nothing.
# The row of an invalid sample shows the problem instead of figures.
invalid=
valid() { awk "BEGIN { exit !($2) }" 2>/dev/null || invalid=${invalid:-"round $round is invalid: $1 $3"}; }

# timed COMMAND...: runs a program with its output in $work/output, and sets $wall to the elapsed seconds. If it fails, the script ends.
timed() {
	local began=$EPOCHREALTIME ended
	"$@" >"$work/output" 2>"$work/errors" || fail "$* failed: $(tail -n 5 "$work/errors")"
	ended=$EPOCHREALTIME
	# shellcheck disable=SC2034 # the callers read it
	wall=$(compute "${ended/,/.} - ${began/,/.}")
}

# compute EXPRESSION: prints the value of an awk expression.
compute() { awk "BEGIN { printf \"%.9g\", $1 }"; }

# figure NAME: prints the first number with that name in the JSON that the last timed command printed, or nothing.
figure() { sed -nE "/\"$1\": ?[0-9]/{s/.*\"$1\": ?([0-9.e+-]+).*/\1/p;q;}" "$work/output"; }

# await TEXT COMMAND...: waits until the command prints the text.
await() {
	local deadline=$((SECONDS + 60))
	until [[ $("${@:2}" 2>&1) = *"$1"* ]]; do
		[ "$SECONDS" -lt "$deadline" ] || fail "'$1' is missing in: $("${@:2}" 2>&1 | tail -n 3)"
		sleep 0.1
	done
}

# end PID: stops a program that this script has started.
end() { [ -z "$1" ] || { kill "$1" && wait "$1"; } 2>/dev/null || true; }

# is_running CONTAINER: prints 1 or 0, or nothing if there is no such container.
is_running() { docker inspect --format '{{if .State.Running}}1{{else}}0{{end}}' "$1"; }

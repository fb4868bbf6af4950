#!/usr/bin/env bash
# Load test of the class server: every student submits once per second over a persistent TLS connection. The server process includes etcd, and
# everything runs on one machine. Latency is measured from when a submission was due. The test fails if an acknowledged submission is missing in
# the export, or if p99 is 200 ms or more. It needs two otherwise idle processors. Usage: bench/class.sh [STUDENTS [SECONDS [KILLS]]]
#
# `bench/class.sh term [STUDENTS...]` times a lecturer's commands after twelve weeks with one measured answer each, for 300 and 3,000 students.
# The first command judges all evidence, and the others show their share of its processor time. The aims are 1 s for 300 students, and 10 s and
# 500 MB for 3,000. It needs bin/ddsctl and GNU time, and leaves the classes in bin/term.
set -euo pipefail
cd "$(dirname "$0")/.."


class() { bin/ddsctl class "$@" --data "$dir/data"; }

timed() {
	local name=$1 user system wall memory
	shift
	command time -o "$dir/time" -f '%U %S %e %M' bin/ddsctl class "$@" --data "$dir/data" >"$dir/$name"
	read -r user system wall memory <"$dir/time"
	judging=${judging:-$user + $system}
	awk "BEGIN { printf \"  %-8s %6.2f s of processor time (%3.0f %%), %6.2f s in all, %4d MB\n\", \"$name\",
		$user + $system, 100 * ($user + $system) / ($judging), $wall, $memory / 1024 }"
}

term() {
	local week judging=
	echo "$1 students; $(nproc) processors, load $(cut -d ' ' -f 1-3 /proc/loadavg); messages are in $dir/log"
	{ echo Name,E-mail && seq "$1" | sed 's/.*/Student &,s&@example.org/'; } | class roster --import - --class Term >&2
	for week in week{01..12}; do
		bin/ddsctl lab init sharded-redis "$dir/labs/$week" --all >&2
		sed -i "s/^name: .*/name: $week/" "$dir/labs/$week/compose.yaml"
	done
	class assign --labs "$dir/labs" >&2
	for week in week{01..12}; do class assign "$week" --due 2020-01-01 >&2; done
	tar -xzOf testdata/released/a137bd69/student-home.tar.gz --wildcards '*/failing-requests.json' | go run ./bench/term "$dir/data"
	timed judge roster
	timed list assign
	timed roster roster
	timed export export -o moodle
	timed extend assign week03 --extend 2d --student 'Student 7'
	[ "$(grep -cE '(,3){12}' "$dir/export")" = "$1" ] || { echo "not every student has 3 points in each week"; exit 1; }
}

if [ "${1:-}" = term ]; then
	shift
	[ $# -gt 0 ] || set -- 300 3000
	for size; do
		dir=bin/term/$((size))
		rm -rf "$dir" && mkdir -p "$dir"
		term "$size" 2>"$dir/log"
	done
	exit
fi

students=${1:-1000} seconds=${2:-60} kills=${3:-0} most=200
log=$(mktemp)
trap 'rm -f "$log"' EXIT

echo "$(nproc) processors, load $(cut -d ' ' -f 1-3 /proc/loadavg 2>/dev/null || echo unknown); $students students, $seconds s, server killed $kills times"
DDSCTL_CLASS_STUDENTS=$students DDSCTL_CLASS_SECONDS=$seconds DDSCTL_CLASS_KILLS=$kills \
	go test ./internal/acceptance -run '^TestNothingAcknowledgedIsLostUnderLoadNorWhenTheServerIsKilled$' -count=1 -v -timeout 30m >"$log" 2>&1 ||
	{ cat "$log" >&2; exit 1; }
result=$(grep -o 'class: .*' "$log")
echo "$result"
[ "$kills" = 0 ] || exit 0 # submissions wait while the server is down, so their latency is not meaningful
awk -v most="$most" '{ for (i = 1; i < NF; i++) if ($i == "p99") p99 = $(i + 1) } END {
	if (p99 + 0 >= most) { print "p99 " p99 " ms is not below " most " ms"; exit 1 } }' <<<"$result"

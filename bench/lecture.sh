#!/usr/bin/env bash
# Load test of `ddsctl lecture` on 127.0.0.1: all voters load the page and vote, and ask for news every second while the lab measures.
# It fails if a vote is lost, a phone gets a wrong verdict, the votes take more than 5 s, or their count more than a second after that.
# Memory and processor time are those of ddsctl's process, from the first vote to the result. Usage: bench/lecture.sh [VOTERS...]
set -euo pipefail
cd "$(dirname "$0")/.."

[ $# -gt 0 ] || set -- 50 500
for voters; do
	log=$(DDSCTL_LECTURE_VOTERS=$voters go test ./internal/acceptance \
		-run '^TestAHallVotesAtOnceAndTheLabDecides$' -count=1 -v -timeout 30m 2>&1) || { echo "$log" >&2; exit 1; }
	result=$(grep -o 'lecture: .*' <<<"$log")
	echo "$result; $(nproc) processors, load $(cut -d ' ' -f 1 /proc/loadavg 2>/dev/null || echo unknown)"
	awk '$5 > 5 || $9 > 1000 { print "that is too slow"; exit 1 }' <<<"$result"
done

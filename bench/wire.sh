#!/usr/bin/env bash
# Measures the cost of the wire without active faults: TCP between network namespaces on a bridge, with the wire's rules, without them, and through
# Toxiproxy, a proxy that is used to inject network faults. Then measures a request that passes an active fault on requests. Needs root. Usage: bench/wire.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

rounds=81
[ -z "$quick" ] || rounds=1
need toxiproxy-server
declare -A title=([with]=ddsctl [without]="a plain bridge" [toxiproxy]=Toxiproxy)

# The benchmark sends 64 MiB over ten TCP connections, each to a different node. Then it measures round trips of 64
# bytes on one of them. Toxiproxy has its default settings and no toxics, which is its word for faults.
explain Links "No fault is active, but ddsctl still counts each packet. Toxiproxy runs in its own node."
measure wire/trip "round trip on a link" s less
measure wire/rate "throughput of ten links" GB/s more

# The test fails if a byte does not arrive, or if the wire did not count it.
DDSCTL_BENCH_WIRE=$rounds DDSCTL_BENCH_TOXIPROXY=$path go test -v -count=1 -run '^TestTheCostOf(TheWire|AFaultOnRequests)$' ./runtime/wire/agent >"$work/output" 2>&1 ||
	fail "a round is invalid: $(tail -n 30 "$work/output")"
grep '^cost ' "$work/output" >"$work/costs" || fail "the links were not measured: $(tail -n 30 "$work/output")"
while read -r _ way rate trip; do
	sample wire/trip "${title[$way]}" "$trip"
	[ "$way" = toxiproxy ] || sample wire/rate "${title[$way]}" "$rate"
done <"$work/costs"

# The test fails if a request went past the fault, or if the wire's memory grew by 32 MiB.
grep '^request ' "$work/output" >"$work/requests" || fail "the fault on requests was not measured: $(tail -n 30 "$work/output")"
# A client sends 300 small HTTP requests in a row on one connection, and 20 more on a new connection each. The table
# shows their median latencies. Finally, the large body passes the fault in each direction.
explain "Request faults" "ddsctl's fault reads each HTTP request, but matches none. Toxiproxy has no fault. A body \
of 1 GiB raised the wire's peak memory by $(sed -n 's/^memory //p' "$work/output") MB."
measure wire/request "a request that passes an active fault" s less
measure wire/first "the same on a new connection" s less
while read -r _ way open fresh; do
	sample wire/request "${title[$way]}" "$open"
	sample wire/first "${title[$way]}" "$fresh"
done <"$work/requests"

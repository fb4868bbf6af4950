# Does everything on a single machine: it sorts all lengths, so it knows the exact quantiles. It counts the lengths in the workers' buckets,
# and checks which bucket contains each quantile.
# With --wait, it first waits for the end of the run in progress.
set -eu
if [ "${1:-}" = --wait ]; then
	run=$(/program/ddsctl node fetch http://coordinator:8080/runs | grep -o 'run-[0-9]*","state":"under_way' | head -n 1 | cut -d '"' -f 1)
	[ -z "$run" ] || /program/ddsctl node fetch --timeout 115s "http://coordinator:8080/runs/$run.txt?within=110s" | grep -E '^(run|state|parts|seconds) '
fi
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
cd "$folder"
/program/ddsctl node fetch --timeout 30s http://coordinator:8080/result > many
cut -d ' ' -f 2- /corpus/kjv.txt | awk '{ print length($0) }' | sort -n > lengths
awk '
	# First the buckets in order, then the lengths in order.
	FILENAME == "many" { from[++buckets] = $1; to[buckets] = $2; verses[buckets] = $3; all += $3; next }
	FNR == 1 { at = 1 }
	{ while (at <= buckets && $1 >= to[at]) at++ }
	at > buckets || $1 < from[at] { print "no bucket has the length " $1; failed = 1; exit }
	{ counted[at]++; length_[FNR] = $1 }
	END {
		if (failed) exit 1
		for (b = 1; b <= buckets; b++) if (counted[b] != verses[b]) { printf "from %s to %s: %d, and not %d\n", from[b], to[b], counted[b], verses[b]; exit 1 }
		for (q = 50; q <= 99; q += q == 50 ? 40 : 9) {
			rank = int((all * q + 99) / 100)
			for (b = seen = 0; seen < rank; seen += verses[++b]);
			if (length_[rank] < from[b] || length_[rank] >= to[b]) { printf "p%d is not in its bucket\n", q; exit 1 }
			wide = 100 * (to[b] / from[b] - 1)
			if (wide > widest) widest = wide
			printf "p%d is %d; the histogram gives the range from %s to %s: %.0f %% wide\n", q, length_[rank], from[b], to[b], wide
		}
		printf "equal: %d verses in %d buckets, quantiles to within %.0f %%\n", all, buckets, widest
	}' many lengths

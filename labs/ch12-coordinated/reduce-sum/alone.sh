# Does everything on a single machine. It compares its sums with those of the workers, and prints how wrong the mean of the means is. If the
# lines contain squares, it compares those as well.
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
for word in begat bread love sword; do
	grep "$word" /corpus/kjv.txt | cut -d ' ' -f 2- | wc -l -w > counted
	squares=$(grep "$word" /corpus/kjv.txt | cut -d ' ' -f 2- | awk '{ n += NF * NF } END { print n }')
	echo "$word" $(cat counted) "$squares"
done > one
cut -d ' ' -f 1-3 one > sums
cut -d ' ' -f 1-3 many | cmp sums -
awk '{ printf "%s: %d words in %d verses, mean %.2f; mean of means %.2f, off by %+.1f %%\n", $1, $3, $2, $3 / $2, $4, 100 * ($4 * $2 / $3 - 1) }' many
echo "equal: all sums"
if [ "$(awk 'NF == 5' many | wc -l)" -eq 4 ]; then
	cut -d ' ' -f 1-3,5 many | cmp -s one - || { echo "the fifth column is not the sum of the squares" >&2; exit 1; }
	awk '{ printf "%s: standard deviation %.2f\n", $1, sqrt($5 / $2 - ($3 / $2) ^ 2) }' many
	echo "equal: all squares"
fi

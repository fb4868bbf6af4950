# Does everything on a single machine, with sort and uniq, and compares the result with that of the workers.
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
cut -d ' ' -f 2- /corpus/kjv.txt | tr A-Z a-z | tr -cs a-z '\n' | grep . | sort | uniq -c | awk '{ print $2, $1 }' > one
cmp -s one many || { echo "the workers have other counts than a single machine" >&2; exit 1; }
echo "equal: $(wc -l < one) different words, $(awk '{ n += $2 } END { print n }' one) in all"

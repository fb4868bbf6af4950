#!/usr/bin/env bash
# Runs benchmarks and writes their rows into docs/benchmarks.md. If a script fails, the page stays as it is. `make bench` runs this script.
# Usage: bench/all.sh [SCRIPT]..., such as `bench/all.sh status http`; the default is all of them. The other rows come from bench/published.json.
# BENCH_QUICK=1 makes a trial run with one round, and writes bin/benchmarks.md instead.
set -euo pipefail
cd "$(dirname "$0")/.."

scripts=(up status switch implement http redis wire requests dash commands) # in the order of the page's rows
minutes=40                                                                  # the time limit for all of them together
for script in "$@"; do
	[[ " ${scripts[*]} " = *" $script "* ]] || { echo "there is no benchmark $script; choose from: ${scripts[*]}" >&2 && exit 2; }
done
[ $# = 0 ] || scripts=("$@")

document=docs/benchmarks.md
[ -z "${BENCH_QUICK:-}" ] || document=bin/benchmarks.md
work=$(mktemp -d)
export BENCH_RESULTS=$work/results
running=
# shellcheck disable=SC2317 # the trap calls it
finish() {
	[ -z "$running" ] || { kill "$running" && wait "$running"; } 2>/dev/null || true
	rm -rf "$work"
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

fact() { printf '{"kind":"fact","name":"%s","text":"%s"}\n' "$1" "${2//[\"\\]/}" >>"$BENCH_RESULTS"; }

[ $# != 0 ] || bench/install.sh >&2 # a single script installs only its own peers

# shellcheck source=.ci/lib/idle
. .ci/lib/idle
busy=$(busy_percent)
[ -n "${BENCH_QUICK:-}" ] || require_idle "$busy"

commit=$(git rev-parse --short HEAD 2>/dev/null) || commit=unknown
git diff --quiet HEAD -- . ':!docs' ':!bench/published.json' 2>/dev/null || commit+=", with uncommitted changes"
fact measured "$(date -u +%Y-%m-%d)${BENCH_QUICK:+, a trial run: the values are not meaningful}"
fact ddsctl "$commit, built with $(go env GOVERSION)"
fact machine "$(nproc) cores ($(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)), $(awk '/^MemTotal/ { printf "%.0f GiB", $2 / 1048576 }' /proc/meminfo), Linux $(uname -r | cut -d . -f 1,2)"
fact engine "Docker $(docker version --format '{{.Server.Version}}')"
fact "CPU usage at the start" "$busy %"

began=$SECONDS
for script in "${scripts[@]}"; do
	echo "==> bench/$script.sh, after $((SECONDS - began)) s" >&2
	left=$((minutes * 60 + began - SECONDS)) code=0
	# In the background, so that Ctrl-C reaches the traps at once. After the limit, a script has 90 seconds to clean up.
	timeout --kill-after 90 "$((left > 0 ? left : 1))" "bench/$script.sh" </dev/null >&2 &
	running=$!
	wait "$running" || code=$?
	running=
	[ "$code" != 124 ] || echo "the benchmarks took more than $minutes minutes; stop other programs and labs, and try again" >&2
	[ "$code" = 0 ] || { echo "bench/$script.sh failed, so $document was not written" >&2 && exit 1; }
done

mkdir -p "$(dirname "$document")"
if [ $# = 0 ]; then echo '[]'; else cat bench/published.json; fi >"$work/published"
go run ./bench/report "$BENCH_RESULTS" "$work/published" >"$work/document"
[ -n "${BENCH_QUICK:-}" ] || mv "$work/published" bench/published.json
mv "$work/document" "$document"
echo "wrote $document after $((SECONDS - began)) s" >&2
grep '| not measured: ' "$document" >&2 || true
[ -n "${BENCH_QUICK:-}" ] || echo "Next, copy the new values to the line on speed in README.md; go test ./bench/report compares them." >&2

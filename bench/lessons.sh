#!/usr/bin/env bash
# Measures how long a learner waits in five lessons, with this ddsctl and with an older one, and prints a table. The learner reads nothing, runs every
# step that is offered, and gets each exercise right at the first attempt. Waiting is the time from a key to the next prompt.
# Both versions need their images, and no lab of these may be running. It takes about 40 minutes, so bench/all.sh leaves it out.
# Usage: bench/lessons.sh OLD-DDSCTL [LAB...]. DDSCTL names the new program (bin/ddsctl).
set -euo pipefail
old=$(realpath "${1:?usage: bench/lessons.sh OLD-DDSCTL [LAB...]}")
new=$(realpath "${DDSCTL:-$(dirname "$0")/../bin/ddsctl}")
shift
[ $# -gt 0 ] || set -- retry-storm hot-shard faas-2fa model-serving replicated-service
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# edit LAB SED-SCRIPT FILE...: prints the command that changes the learner's copy and runs it.
edit() { echo "[ -d my-$1 ] || ddsctl lab init $1 ./my-$1; (cd my-$1 && sed -i '$2' ${*:3}) && ddsctl lab up ./my-$1"; }

# solution TEXT: prints the answer to the question in the text, or the command that solves its task.
solution() {
	# shellcheck disable=SC2016 # the lesson's shell expands it
	case $1 in
	*"The load on a slow database"*) echo 216 ;;
	*"After the cause"*) echo 100 ;;
	*"A short queue instead"*) echo 0 ;;
	*"A budget for repeated calls"*) edit retry-storm 's/attempts: 3,/attempts: 3, budget: 0.1,/' gateway.yaml shop.yaml stock.yaml ;;
	*"A spare for each service"*) echo "ddsctl lab scale retry-storm shop=2 stock=2" ;;
	*"The load of the hot shard"*) echo 51 ;;
	*"What its readers notice"*) echo 26 ;;
	*"Split it or replicate it?"*) echo b ;;
	*"Cool it down"*) edit hot-shard 's/shard-c: {/shard-c: {scale: 2, /' compose.yaml ;;
	*"Duplicate messages"*) echo 33 ;;
	*"Two messages, two codes?"*) echo c ;;
	*"The gateway is down"*) echo b ;;
	*"One code, one message"*) echo "$(edit faas-2fa '' send_code.py) && ddsctl lab show faas-2fa send_code_careful.py >my-faas-2fa/send_code.py && ddsctl lab apply ./my-faas-2fa" ;;
	*"Log in as"*)
		echo 'curl -s -d "{\"user\":\"grace\"}" 127.0.0.1:20810/events/login; sleep 2; code=$(ddsctl lab exec faas-2fa codes redis-cli get code:grace);' \
			'curl -s -d "{\"user\":\"grace\",\"code\":\"$code\"}" 127.0.0.1:20810/verify'
		;;
	*"Several files per call"*) edit model-serving 's/^batch: 1/batch: 8/' queue.yaml ;;
	*"One file per call"*) echo 2 ;;
	*"Waiting for a full batch"*) echo 2000 ;;
	*"A server without its model"*) echo 50 ;;
	*"Ready when the model is"*) edit model-serving 's,^ready: /healthz,ready: /readyz,' queue.yaml ;;
	*"Smaller and faster"*) echo 70 ;;
	*"The cost of a slow start"*) echo 33 ;;
	*"Check before you send"*)
		edit replicated-service 's|^    default-server maxconn|    option httpchk GET /readyz\n    default-server check inter 250ms fall 2 rise 2 maxconn|' haproxy.cfg
		;;
	*"One replica fewer"*) echo 17 ;;
	*"N + 1"*) echo "ddsctl lab scale replicated-service dictionary=4" ;;
	*) echo "no solution is known for: $1" >&2 && return 1 ;;
	esac
}

# play PROGRAM LAB: plays a lesson, and prints the seconds of waiting: in all, and for scenarios alone.
play() (
	cd "$(mktemp -d "$work/XXXXXX")"
	export XDG_STATE_HOME=$PWD/state DDSCTL_LAB=$2 TERM=dumb NO_COLOR=1
	program=$1
	trap '"$program" lab down "$DDSCTL_LAB" >/dev/null 2>&1' EXIT
	coproc script --quiet --flush --command "stty cols 200 rows 50; '$1' learn $2" /dev/null
	exec 3<&"${COPROC[0]}" 4>&"${COPROC[1]}"
	local all=0 scenarios=0 began=${EPOCHREALTIME/./} shown='' before='' part line waited
	while IFS= read -r -d ']' -u 3 part; do
		shown+=$part
		[[ $part = *"?: help" || $part = *"q: stop" ]] || continue
		waited=$((${EPOCHREALTIME/./} - began))
		all=$((all + waited))
		[[ $before != *'$ ddsctl scenario run'* ]] || scenarios=$((scenarios + waited))
		[ -z "${BENCH_TRANSCRIPT:-}" ] || echo "$shown] ($((waited / 1000000)) s)" >&2
		case $shown in
		*" is finished"*) echo q >&4 && echo "$((all / 1000000)) $((scenarios / 1000000))" && return ;;
		*"It is done when"* | *"Answer with"*) line=$(solution "$shown") ;;
		*"your answer, h: hint"* | *"✗"*"Enter: check"*) echo "$2: an exercise was not passed: $shown" >&2 && return 1 ;;
		*"The command failed"*"s: skip it"* | *"The step failed"*) echo "$2: a step failed: $shown" >&2 && return 1 ;;
		*) line= ;;
		esac
		before=$shown shown='' began=${EPOCHREALTIME/./}
		echo "$line" >&4
	done
	echo "$2: the lesson ended early: $shown" >&2
	return 1
)

echo "| lab | waiting before | of that, for the scenario | waiting now | now / before |"
echo "| --- | --- | --- | --- | --- |"
for lab; do
	before=$(play "$old" "$lab")
	now=$(play "$new" "$lab")
	echo "$lab $before $now" | awk '{ printf "| `%s` | %d s | %d s | %d s | %.2f |\n", $1, $2, $3, $4, $4 / $2 }'
done

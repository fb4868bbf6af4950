#!/usr/bin/env bash
# Compares `ddsctl lab up` and `lab down` with `docker compose up --wait` and `down`, with the same Compose files: the lab sharded-redis, and projects of
# 4, 20, 50 and 100 containers. bench/floor shows how much of the time is the engine's own. The images already exist.
# Usage: bench/up.sh [CONTAINERS...]
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/peers.sh
. bench/peers.sh
# shellcheck source=bench/measure.sh
. bench/measure.sh

sizes=("$@")
[ $# -gt 0 ] || sizes=(4 20 50 100)
[ -z "$quick" ] || [ $# -gt 0 ] || sizes=(4 12)
peer="docker compose" name=bench-up-$$ file=
floor="the bare engine" with_helpers="the bare engine with helpers" n=
go build -o "$work/floor" ./bench/floor
programs=(ddsctl) compose=()
if command=$(compose_v2); then
	read -ra compose <<<"$command"
	program "$peer" "$("${compose[@]}" version --short)"
	programs+=(compose)
else
	program "$peer"
fi

down() {
	case $1 in
	ddsctl) timed "$ddsctl" lab down "$name" ;;
	floor | helpers) timed "$work/floor" down "$name" "$n" "${1#floor}" ;;
	*) timed "${compose[@]}" -p "$name" -f "$file" down --volumes ;;
	esac
}
up() {
	case $1 in
	ddsctl) timed "$ddsctl" lab up "$(dirname "$file")" --name "$name" ;;
	floor | helpers) timed "$work/floor" up "$name" "$n" "${1#floor}" ;;
	*) timed "${compose[@]}" -p "$name" -f "$file" up --detach --wait ;;
	esac
}
clean_up() {
	[ -n "$file" ] || return
	[ -z "$n" ] || "$work/floor" down "$name" "$n" helpers 2>/dev/null
	"$ddsctl" lab down "$name" >/dev/null 2>&1
	[ ${#compose[@]} = 0 ] || "${compose[@]}" -p "$name" -f "$file" down --volumes >/dev/null 2>&1
}

# compare LAB SECONDS LEAST MOST: measures in rounds how the programs start and stop the lab.
compare() {
	local who
	while another "$2" "$3" "$4"; do
		for who in $(in_turn "${programs[@]}"); do
			local subject=$who
			[ "$who" != compose ] || subject=$peer
			[ "$who" != floor ] || subject=$floor
			[ "$who" != helpers ] || subject=$with_helpers
			if up "$who"; then
				sample "up/$1" "$subject" "$wall"
				[[ $subject = "$floor"* ]] || sample "cpu/$1" "$subject" "$cpu"
			fi
			if down "$who"; then
				sample "down/$1" "$subject" "$wall"
			else # Docker 20.10 sometimes cannot remove a network until it is restarted
				clean_up || true
				name+=x
			fi
			say "$1, round $round: $subject, down after $wall s"
		done
	done
}

section "Starting and stopping labs" "\`ddsctl lab up\` and \`lab down\` compared with \`docker compose up --detach --wait\` and \`down --volumes\`, on the same Compose file. ddsctl starts two additional containers: its wire and its client. In sharded-redis, three shards have health checks every second, and twemproxy waits for them. The other projects consist of Redis containers without health checks. The next section explains the bare engine."
because "$peer" "ddsctl starts and stops two additional containers, which matters most in small projects."
because "$floor" "It has no wire and no client, does not check that the containers keep running, and kills them without a graceful stop."
because "$with_helpers" "It does not wait 0.2 s to see whether the containers keep running, and kills them without a graceful stop."

# The first run creates images and fills the page cache, so it is not recorded.
mkdir -p "$work/lab"
"$ddsctl" lab init sharded-redis "$work/sharded" >/dev/null 2>&1
# Use free ports, because a running lab may occupy the fixed ones. Run health checks every second: Compose waits for the engine's checks, while ddsctl
# runs its own.
sed -i -E 's/127\.0\.0\.1:[0-9]+:/127.0.0.1::/; s/interval: .*/interval: 1s/' "$work/sharded/compose.yaml"
file=$work/sharded/compose.yaml
up ddsctl && down ddsctl
if [ ${#compose[@]} -gt 0 ] && up compose; then down compose || true; fi

measure up/sharded-redis "sharded-redis up" s less 0.5 "$peer"
measure cpu/sharded-redis "processor time of the command itself, sharded-redis up" s less
measure down/sharded-redis "sharded-redis down" s less 0.6 "$peer"
compare sharded-redis 40 3 7
programs+=(floor helpers)
file=$work/lab/compose.yaml
for n in "${sizes[@]}"; do
	cat >"$file" <<-COMPOSE
		services:
		  redis:
		    image: ddsctl/redis
		    read_only: true
		    cap_drop: [ALL]
		    mem_limit: 64m
		    deploy: {replicas: $n}
	COMPOSE
	measure "up/$n" "$n containers up" s less 0.5 "$peer"
	measure "cpu/$n" "processor time of the command itself, $n containers up" s less
	measure "down/$n" "$n containers down" s less 0.6 "$peer"
	compare "$n" $((40 + n)) 2 7
done

# growth VERB SUBJECT: notes how the time increases from the second size to the last.
growth() {
	local few=${sizes[1]:-} many=${sizes[-1]} a b
	[ -n "$few" ] && [ "$few" != "$many" ] || return 0
	a=$(values "$1/$few" "$2" | median) b=$(values "$1/$many" "$2" | median)
	[ -n "$a" ] && [ -n "$b" ] || return 0
	note "$2, $1: $(compute "int($many / $few * 10 + 0.5) / 10") times as many containers ($few to $many) take $(compute "int($b / $a * 10 + 0.5) / 10") times as long."
}
for who in ddsctl "$peer"; do growth up "$who" && growth down "$who"; done

section "The engine's limit for starting and stopping" "The bare engine is \`bench/floor\`, which sends only the unavoidable requests, in parallel. It creates the network, and creates and starts each container. To remove them, it sends one forced removal per container and one for the network. With helpers, it adds two containers in place of ddsctl's wire and client. The rounds are those of the previous section. If the bare engine misses a goal, the engine's own work takes longer on this machine than the goal allows."
because "$peer" "Both wait for the same work of the engine, whose duration varies."
subject=$floor
declare -A goal=([up]=0.5 [down]=0.6)
for size in "${sizes[@]}"; do
	for verb in up down; do
		for who in "$floor" "$with_helpers"; do
			row="$size containers $verb${who#"$floor"}"
			measure "$row" "$row" s less "${goal[$verb]}" "$peer"
			for value in $(values "$verb/$size" "$who"); do sample "$row" "$floor" "$value"; done
			for value in $(values "$verb/$size" "$peer"); do sample "$row" "$peer" "$value"; done
		done
	done
done

#!/usr/bin/env bash
# Compares `ddsctl lab up` and `lab down` with `docker compose up --wait` and `down`, with the same Compose files: the lab sharded-redis, and projects of
# 4, 20, 50 and 100 containers. The images already exist. Usage: bench/up.sh [CONTAINERS...]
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
compose=()
if command=$(compose_v2); then
	read -ra compose <<<"$command"
	program "$peer" "$("${compose[@]}" version --short)"
else
	program "$peer"
fi

down() {
	case $1 in
	ddsctl) timed "$ddsctl" lab down "$name" ;;
	*) timed "${compose[@]}" -p "$name" -f "$file" down --volumes ;;
	esac
}
up() {
	case $1 in
	ddsctl) timed "$ddsctl" lab up "$(dirname "$file")" --name "$name" ;;
	*) timed "${compose[@]}" -p "$name" -f "$file" up --detach --wait ;;
	esac
}
clean_up() {
	[ -n "$file" ] || return
	"$ddsctl" lab down "$name" >/dev/null 2>&1
	[ ${#compose[@]} = 0 ] || "${compose[@]}" -p "$name" -f "$file" down --volumes >/dev/null 2>&1
}

# pair LAB SECONDS LEAST MOST: measures in rounds how both programs start and stop the lab.
pair() {
	local who
	while another "$2" "$3" "$4"; do
		for who in $(in_turn ddsctl compose); do
			[ "$who" = ddsctl ] || [ ${#compose[@]} -gt 0 ] || continue
			local subject=$who
			[ "$who" = ddsctl ] || subject=$peer
			if up "$who"; then
				sample "up/$1" "$subject" "$wall"
				sample "cpu/$1" "$subject" "$cpu"
			fi
			if down "$who"; then sample "down/$1" "$subject" "$wall"; fi
			say "$1, round $round: $subject, down after $wall s"
		done
	done
}

section "Starting and stopping labs" "\`ddsctl lab up\` and \`lab down\` compared with \`docker compose up --detach --wait\` and \`down --volumes\`, on the same Compose file. ddsctl starts two additional containers: its wire and its client. In sharded-redis, three shards have health checks every second, and twemproxy waits for them. The other projects consist of Redis containers without health checks."
because "$peer" "ddsctl starts and stops two additional containers, which matters most in small projects. The rest is the engine's own work, which both programs request in parallel: of the 0.7 s that it takes to remove four containers and these two, the engine needs 0.45 s for the containers and 0.17 s for the network."

# The first run creates images and fills the page cache, so it is not recorded.
mkdir -p "$work/lab"
"$ddsctl" lab init sharded-redis "$work/sharded" >/dev/null 2>&1
# Use free ports, because a running lab may occupy the fixed ones. Run health checks every second: Compose waits for the engine's checks, while ddsctl
# runs its own.
sed -i -E 's/127\.0\.0\.1:[0-9]+:/127.0.0.1::/; s/interval: .*/interval: 1s/' "$work/sharded/compose.yaml"
file=$work/sharded/compose.yaml
up ddsctl && down ddsctl
if [ ${#compose[@]} -gt 0 ] && up compose; then down compose || true; fi

measure up/sharded-redis "sharded-redis up" s less 0.6 "$peer"
measure cpu/sharded-redis "processor time of the command itself, sharded-redis up" s less
measure down/sharded-redis "sharded-redis down" s less
pair sharded-redis 50 3 7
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
	measure "up/$n" "$n containers up" s less 0.6 "$peer"
	measure "cpu/$n" "processor time of the command itself, $n containers up" s less
	measure "down/$n" "$n containers down" s less 0.6 "$peer"
	pair "$n" $((40 + n)) 2 7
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

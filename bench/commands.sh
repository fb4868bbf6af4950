#!/usr/bin/env bash
# Compares `ddsctl fault` with `docker kill` and toxiproxy-cli, and `lab watch --once` with `docker stats`.
# Toxiproxy's server runs on this machine, in front of a Redis server of the lab. Usage: bench/commands.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

name=bench-commands-$$ nodes=4 delay=100 server=''
victim=$name-redis-2-1
need toxiproxy-cli
toxiproxy=("$path")
need toxiproxy-server
clean_up() {
	end "$server"
	"$ddsctl" lab down "$name" >/dev/null 2>&1
}

# ping_script HOST PORT: prints a script that prints how many milliseconds Redis needs for its response.
ping_script() {
	echo "exec 3<>/dev/tcp/$1/$2 && began=\${EPOCHREALTIME/[.,]} && echo PING >&3 && read -rt 5 <&3 &&
		[[ \$REPLY = +PONG* ]] && echo \$(((\${EPOCHREALTIME/[.,]} - began) / 1000))"
}

# latency PROGRAM: prints the milliseconds of a request on the link that the program delays.
latency() {
	if [ "$1" = ddsctl ]; then
		docker exec "$name-twemproxy-1" bash -c "$(ping_script "$redis" 6379)"
	else
		bash -c "$(ping_script 127.0.0.1 "$proxied")"
	fi
}

kill_node() {
	valid "$1" "$(is_running "$victim")" "had no running container to kill"
	if [ "$1" = ddsctl ]; then timed "$ddsctl" fault inject kill "$name" redis-2; else timed docker kill "$victim"; fi
	valid "$1" "$(is_running "$victim") == 0" "did not kill the container"
	sample kill "$1" "$wall"
	if [ "$1" = ddsctl ]; then timed "$ddsctl" fault heal "$name" --all; else timed docker start "$victim"; fi
}

delay_link() {
	if [ "$1" = ddsctl ]; then
		timed "$ddsctl" fault inject delay "$name" 'twemproxy->redis-1' --delay "${delay}ms"
	else
		timed "${toxiproxy[@]}" toxic add --upstream --type latency --attribute "latency=$delay" --toxicName slow redis
	fi
	valid "$1" "$(latency "$1") >= $delay" "did not delay a request"
	sample delay "$1" "$wall"

	if [ "$1" = ddsctl ]; then
		timed "$ddsctl" fault heal "$name" --all
	else
		timed "${toxiproxy[@]}" toxic remove --toxicName slow redis
	fi
	valid "$1" "$(latency "$1") < $delay" "still delays requests"
	sample delay/heal "$1" "$wall"
}

watch_once() {
	if [ "$1" = ddsctl ]; then
		timed "$ddsctl" lab watch "$name" --once
	else
		timed docker stats --no-stream "$name"-{redis-1,redis-2,redis-3,twemproxy}-1
	fi
	local listed
	listed=$(grep -cE '(redis-[0-9]|twemproxy).*[0-9] ?% +[0-9.]+ ?[kKMG]i?B' "$work/output" || true)
	valid "$1" "$listed == $nodes" "printed the CPU and memory usage of $listed of $nodes containers"
	sample watch "$1" "$wall"
}

explain Commands "The commands act on sharded-redis under load. Toxiproxy's command changes a proxy that is \
already running. Unlike \`docker stats --no-stream\`, \`lab watch --once\` also measures links and requests."
measure kill "kill a node" s less
measure delay "inject a link delay" s less
measure delay/heal "heal it" s less
measure watch "print a lab's statistics" s less

timed "$ddsctl" lab up sharded-redis --name "$name" --free-ports
redis=$(docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$name-redis-1-1")

# The kernel chooses both ports, because another Toxiproxy may have the usual ones.
"$path" -host 127.0.0.1 -port 0 >"$work/toxiproxy" 2>&1 &
server=$!
await "pid=$server," ss -Hltnp
toxiproxy+=(--host "http://$(ss -Hltnp | awk -v own="pid=$server," 'index($0, own) { print $4 }')")
timed "${toxiproxy[@]}" create --listen 127.0.0.1:0 --upstream "$redis:6379" redis
proxied=$("${toxiproxy[@]}" list | grep -oP '127\.0\.0\.1:\K[0-9]+')
sleep 2 # until the helpers have started

while another 5; do
	for who in $(in_turn ddsctl stats); do watch_once "${who/stats/docker stats}"; done
done
while another 7; do
	for who in $(in_turn ddsctl Toxiproxy); do delay_link "$who"; done
done
while another 7; do
	for who in $(in_turn ddsctl kill); do
		kill_node "${who/kill/docker kill}"
		sleep 0.5 # until Redis has started
	done
done

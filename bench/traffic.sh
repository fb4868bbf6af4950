#!/usr/bin/env bash
# Compares the load generator with others, with the same number of connections to the same server: throughput and cost per request in a closed loop,
# timing accuracy in an open loop, and memory with many connections. The server and the clients use separate processors.
# If the machine is busy, BENCH_RUN="chrt -r 10" gives the measured programs priority. Usage: bench/traffic.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/peers.sh
. bench/peers.sh
# shellcheck source=bench/measure.sh
. bench/measure.sh

connections=50 seconds=2 rate=10000 many=10000
[ -z "$quick" ] || many=2000
ulimit -n "$(ulimit -Hn)"
read -ra bench_run <<<"${BENCH_RUN:-}"
cpus=$(nproc) pin_server=() pin_client=()
if [ "$cpus" -ge 2 ] && command -v taskset >/dev/null; then
	pin_server=(taskset -c "0-$((cpus / 2 - 1))")
	pin_client=(taskset -c "$((cpus / 2))-$((cpus - 1))")
fi
client() { timed "${bench_run[@]}" "${pin_client[@]}" "$@"; }

server_pid=
stop_server() {
	[ -z "$server_pid" ] || { kill "$server_pid" && wait "$server_pid"; } 2>/dev/null || true
	server_pid=
}
clean_up() { stop_server; }

listening() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# free_port prints an unused port of this machine.
free_port() {
	local port
	for port in $(seq 42000 42100); do
		if ! listening "$port"; then
			echo "$port"
			return
		fi
	done
	return 1
}

# serve COMMAND...: starts a server on $port, and waits until it accepts connections. stop_server stops it.
serve() {
	"${bench_run[@]}" "${pin_server[@]}" "$@" >"$work/server.log" 2>&1 &
	server_pid=$!
	for _ in $(seq 400); do
		if listening "$port"; then return; fi
		sleep 0.05
	done
	say "the server does not accept connections:" && cat "$work/server.log" >&2
	return 1
}

# have NAME...: sets clients to ddsctl and whichever of these programs are available, and program_at to their paths.
declare -A program_at=([ddsctl]=$ddsctl)
have() {
	local name
	clients=(ddsctl)
	for name; do
		if found "$name"; then
			clients+=("$name")
			program_at[$name]=$path
		fi
	done
}

# ---- HTTP: the server counts the requests of all clients in the same way ----

# seen RATE: reads the server's statistics since the last call, see bench/target.
seen() {
	exec 3<>"/dev/tcp/127.0.0.1/$port"
	printf 'GET /seen/%s HTTP/1.1\r\n\r\n' "$1" >&3
	read -r requests per_second open median_late late < <(tail -n 1 <&3)
	exec 3>&-
}

# ask CLIENT CONNECTIONS SECONDS: lets a client send as many requests as it can.
ask() {
	case $1 in
	ddsctl) client "$ddsctl" traffic run "$url" --closed --connections "$2" --for "$3s" -o json ;;
	wrk) client "${program_at[wrk]}" --threads 1 --connections "$2" --duration "$3s" "$url" ;;
	vegeta) client "${program_at[vegeta]}" attack -targets "$work/targets" -rate 0 -workers "$2" -max-workers "$2" -connections "$2" -duration "$3s" -output /dev/null ;;
	esac
}

go build -o "$work/target" ./bench/target
port=$(free_port)
url=http://127.0.0.1:$port/
echo "GET $url" >"$work/targets"
serve "$work/target" "127.0.0.1:$port"

section "Traffic over HTTP" "Closed loop: $connections connections, each of which sends its next request when it has received a response. The server responds with two bytes, and does the counting for all clients. It uses the first half of the processors, and the client the second half."
have wrk vegeta
because vegeta "Four fifths of ddsctl's memory are pages of its executable, which the kernel shares between processes and can reclaim at any time. ddsctl itself allocates about 10 MiB."
because wrk "It is a C program that sends the same prepared request in an epoll loop. ddsctl is written in Go, generates each request from the workload's description, and classifies errors."
measure http/rate "requests per second" /s more 1 wrk
measure http/cpu "the client's processor time per request" s less
measure http/memory "the client's memory" bytes less
while another 135 3 21; do # the difference from wrk is smaller than the variation between rounds
	# ddsctl and wrk always run one after the other, and follow vegeta equally often.
	for who in $(in_turn "${clients[@]:0:2}") "${clients[@]:2}"; do
		seen 0
		ask "$who" "$connections" "$seconds" || continue
		seen 0
		[ "$requests" -gt 0 ] || continue
		sample http/rate "$who" "$per_second"
		sample http/cpu "$who" "$(compute "$cpu / $requests")"
		sample http/memory "$who" "$memory"
	done
done

section "$many connections" "The peak memory of a client with $many open connections in a closed loop."
because wrk "It is a small C program with a single thread. ddsctl's memory with few connections is in the table above; each additional connection needs a goroutine with its stack, and buffers."
measure connections/memory "memory" bytes less
while another 40 2 3; do
	for who in $(in_turn "${clients[@]}"); do
		seen 0
		ask "$who" "$many" 4 || continue
		seen 0
		sample connections/memory "$who" "$memory"
		[ "$open" -ge $((many * 99 / 100)) ] || note "$who had only $open simultaneous connections in round $round."
	done
done

section "Punctuality" "Open loop: $rate requests per second are due at regular intervals, over $connections connections. The delay is the time from when a request was due until it reached the server, relative to the most punctual request of the run."
clients=(ddsctl)
[ -z "${program_at[vegeta]:-}" ] || clients+=(vegeta)
measure late/median "median" s less
measure late/p99 "99th percentile" s less
while another 30 3 7; do
	for who in $(in_turn "${clients[@]}"); do
		seen 0
		if [ "$who" = ddsctl ]; then
			client "$ddsctl" traffic run "$url" --rate "$rate" --connections "$connections" --for "${seconds}s" -o json || continue
		else
			client "${program_at[vegeta]}" attack -targets "$work/targets" -rate "$rate/1s" -workers "$connections" -connections "$connections" -duration "${seconds}s" -output /dev/null || continue
		fi
		seen "$rate"
		sample late/median "$who" "$median_late"
		sample late/p99 "$who" "$late"
		[ "$requests" -ge $((rate * seconds * 99 / 100)) ] || note "$who sent only $requests of $((rate * seconds)) requests in round $round."
	done
done
stop_server

# ---- Redis ----

section "Traffic to Redis" "Closed loop: GET of a key that does not exist, without pipelining, $connections connections."
if ! found redis-server || ! redis_cli=$(packaged redis-cli redis-tools); then
	note "Not measured, because Redis could not be installed on this machine."
	exit 0
fi
port=$(free_port)
serve "$path" --port "$port" --bind 127.0.0.1 --save '' --dir "$work"
have redis-benchmark memtier_benchmark
for name in redis-benchmark memtier_benchmark; do
	because "$name" "It is a native program that sends the same prepared command in a loop. ddsctl is written in Go, generates each command from the workload's description, and classifies the responses."
done
measure redis/rate "requests per second" /s more 0.8 redis-benchmark
measure redis/cpu "the client's processor time per request" s less

commands() { "$redis_cli" -p "$port" info stats | tr -d '\r' | sed -n 's/^total_commands_processed://p'; }
count=100000 # redis-benchmark takes a number of requests, not a duration: use as many as ddsctl sent in its last run
while another 40 3 9; do
	for who in $(in_turn "${clients[@]}"); do
		before=$(commands)
		case $who in
		ddsctl)
			client "$ddsctl" traffic run "redis://127.0.0.1:$port" --closed --connections "$connections" --for "${seconds}s" --mix read --key-count 1 -o json || continue
			per_second=$(figure succeeded <"$work/output")
			;;
		redis-benchmark)
			client "${program_at[$who]}" -p "$port" -c "$connections" -n "$count" -t get --csv || continue
			per_second=$(tail -n 1 "$work/output" | cut -d, -f2 | tr -d '"')
			;;
		memtier_benchmark)
			client "${program_at[$who]}" -s 127.0.0.1 -p "$port" --threads 1 --clients "$connections" --test-time "$seconds" --ratio 0:1 --key-minimum 1 --key-maximum 1 --hide-histogram || continue
			per_second=$(compute "($(commands) - $before) / $seconds")
			;;
		esac
		requests=$(($(commands) - before))
		[ "$requests" -gt 0 ] || continue
		[ "$who" != ddsctl ] || count=$requests
		sample redis/rate "$who" "$per_second"
		sample redis/cpu "$who" "$(compute "$cpu / $requests")"
	done
done

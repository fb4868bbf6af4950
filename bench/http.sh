#!/usr/bin/env bash
# Compares the load generator over HTTP: its throughput with wrk's, and its punctuality at a constant rate with vegeta's. Usage: bench/http.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh
# shellcheck source=bench/server.sh
. bench/server.sh

# Both clients must be able to keep up with this rate. On a slow processor, vegeta cannot send 10000 requests per second.
seconds=3 rate=2000
rates=(40000 30000 20000 15000 10000 7500 5000 2000) # for the 99th percentile
[ -z "$quick" ] || seconds=1 rate=100 rates=(200 100)
need wrk
wrk=$path
need vegeta
vegeta=$path
serve_target
url=http://127.0.0.1:$port/
echo "GET $url" >"$work/targets"

# seen RATE: reads the server's statistics since the last call, see bench/target.
seen() {
	exec 3<>"/dev/tcp/127.0.0.1/$port"
	printf 'GET /seen/%s HTTP/1.1\r\n\r\n' "$1" >&3
	read -r requests span used p90 p99 < <(tail -n 1 <&3)
	exec 3>&-
}

# agrees PROGRAM: checks that the server received the $succeeded requests that the client reports. Each connection may have one more that is unanswered.
agrees() { valid "$1" "$succeeded <= $requests && $requests <= $succeeded + $connections" "reports ${succeeded:-no} successful requests, but the server received $requests"; }

measure http/rate "HTTP requests per second" /s more
while another 15; do # the difference is smaller than the variation between rounds
	for who in $(in_turn ddsctl wrk); do
		if [ "$who" = ddsctl ]; then
			client "$ddsctl" traffic run "$url" --closed --connections "$connections" --for "${seconds}s" -o json
			succeeded=$(figure total_succeeded) failed=$(figure total_failed)
		else
			client "$wrk" --threads 1 --connections "$connections" --duration "${seconds}s" "$url"
			succeeded=$(awk '/requests in/ { print $1 }' "$work/output") failed=$(grep -cE 'Socket errors|Non-2xx' "$work/output" || true)
		fi
		seen 0
		valid "$who" "$failed == 0" "reports errors"
		agrees "$who"
		valid "$who" "$used == $connections" "used $used connections instead of $connections"
		valid "$who" "$span >= 0.9 * $seconds" "sent requests for only $span of $seconds s"
		sample http/rate "$who" "$(compute "$requests / $span")"
	done
done

# vegeta binds a local port before it connects. If nearly all ports are in TIME_WAIT, each bind searches for so long that vegeta sends only a few
# requests, and reports no error. So nothing may open thousands of connections in the minute before this, and only the server's count proves the work.

# pace PROGRAM RATE SHARE: lets a client send at a constant rate, and checks that it has delivered that share of the requests.
pace() {
	local due=$(($2 * seconds))
	if [ "$1" = ddsctl ]; then
		client "$ddsctl" traffic run "$url" --rate "$2" --connections "$connections" --max-connections "$connections" --for "${seconds}s" -o json
		succeeded=$(figure total_succeeded) failed="$(figure total_failed) + $(figure total_dropped)"
	else
		client "$vegeta" attack -targets "$work/targets" -rate "$2/1s" -duration "${seconds}s" \
			-workers "$connections" -max-workers "$connections" -max-connections "$connections" -output "$work/attack"
		timed "$vegeta" report -type json "$work/attack"
		succeeded=$(figure 200) failed="$(figure requests) - $succeeded"
	fi
	seen "$2"
	# The server takes the n-th arrival for the n-th request that was due. So none may be lost, and only the last ones may be left unsent:
	# vegeta stops on time, even if a pause of the machine has just put it behind.
	valid "$1" "$requests >= $3 * $due && $requests <= 1.02 * $due" "delivered $requests of $due requests"
	valid "$1" "$failed == 0" "reports errors"
	agrees "$1"
	valid "$1" "$used <= $connections" "used $used connections instead of at most $connections"
}

measure http/late "delay of requests at $rate per second, p90" s less
while another 9; do
	for who in $(in_turn ddsctl vegeta); do
		pace "$who" "$rate" 0.9
		sample http/late "$who" "$p90"
	done
done

# sustained RATE: measures the 99th percentile into $work/tail, and fails at the first round in which a client does not keep up.
sustained() {
	local results=$work/tail
	: >"$results"
	measure http/tail "delay at $1 per second, the most that both sustain, p99" s less
	while another 9; do
		for who in $(in_turn ddsctl vegeta); do
			pace "$who" "$1" 0.98
			local problem=$invalid
			sample http/tail "$who" "$p99"
			[ -z "$problem" ] || { round=0 && echo "At $1 per second, $problem." >&2 && return 1; }
		done
	done
}
for high in "${rates[@]}"; do
	! sustained "$high" || break
done
cat "$work/tail" >>"$results"

# The server runs on another core, responds with two bytes, and takes the measurements. In the row on throughput, each
# connection sends its next request as soon as the response arrives. In the rows on delay, requests are due at a
# constant rate. The 90th percentile shows the usual delay at a low rate. The 99th percentile shows the worst delays,
# which include the pauses of a virtual machine. That row uses the highest of the rates at which both clients deliver
# 98 % of the requests without an error in every round.
explain HTTP "Each client has one core and at most $connections connections. A request's delay is how late it \
reaches the server, compared with the most punctual request."

#!/usr/bin/env bash
# Compares the load generator's throughput to Redis with that of redis-benchmark. Usage: bench/redis.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh
# shellcheck source=bench/server.sh
. bench/server.sh

count=100000
[ -z "$quick" ] || count=2000
redis_cli=$(packaged redis-cli redis-tools)
need redis-benchmark
redis_benchmark=$path
need redis-server
serve_target # Redis cannot choose a free port, so it takes over this one
serve "Ready to accept connections" "$path" --port "$port" --bind 127.0.0.1 --save '' --dir "$work"

# counted PREFIX: prints the number after a prefix in the server's statistics, or 0.
counted() { "$redis_cli" -p "$port" info all | sed -nE "s/^$1([0-9]+).*/\1/p" | grep . || echo 0; }

# The key does not exist. Both clients use the defaults of redis-benchmark, which has one thread. The server has a core
# of its own.
explain Redis "Each client has one core, and sends GET commands over $connections connections, without pipelining."
measure redis/rate "Redis requests per second" /s more
while another 11; do
	for who in $(in_turn ddsctl redis-benchmark); do
		timed "$redis_cli" -p "$port" config resetstat
		if [ "$who" = ddsctl ]; then
			client "$ddsctl" traffic run "redis://127.0.0.1:$port" --closed --connections "$connections" --requests "$count" --for 0 --mix read --key-count 1 -o json
			valid "$who" "$(figure total_succeeded) == $count" "reports errors"
			per_second=$(figure succeeded)
		else # it fails if a request does
			client "$redis_benchmark" -p "$port" -c "$connections" -n "$count" -t get --csv
			per_second=$(tail -n 1 "$work/output" | cut -d, -f2 | tr -d '"')
		fi
		commands=$(counted cmdstat_get:calls=) reads=$(counted total_reads_processed:)
		valid "$who" "$commands >= $count && $commands <= $count + $connections" "delivered $commands of $count requests"
		valid "$who" "$reads >= $commands" "pipelined its requests: the server got $commands in $reads reads"
		sample redis/rate "$who" "$per_second"
	done
done

#!/usr/bin/env bash
# Measures how long ddsctl takes to start, with commands that do not need the engine, compared with Docker's client; and the size of the program.
# Usage: bench/start.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/peers.sh
. bench/peers.sh
# shellcheck source=bench/measure.sh
. bench/measure.sh

section "The program" "Commands that do not need the engine. \`docker --version\` does less than \`ddsctl lab list\`, which reads the catalogue. The page cache is warm. Programs that were built for this comparison have no debugging information. The frame is a program with only the libraries that ddsctl is built on: cobra, Bubble Tea, Lip Gloss, the Docker client, compose-go and etcd."
because docker "It is only a client. ddsctl also contains the programs that run inside labs (a real etcd, clients for Kafka and databases), and Go initializes every package of a program when it starts. The frame does nothing else, so no command of ddsctl can be faster than it."
for size in docker-compose ctop lazydocker vegeta toxiproxy-server; do
	because "$size" "It does one thing. ddsctl is a single file with the catalogue, the dashboard, the load generator, and the programs that run inside labs."
done

measure list "\`lab list\` and \`docker --version\`" s less 1 docker
measure frame_start "the frame, which exits at once, and \`docker --version\`" s less
measure completion "completion of the first word" s less
measure size "file size" bytes less
measure frame_size "file size of the frame" bytes less
make frame >&2

clients=(ddsctl)
if command -v docker >/dev/null; then
	clients+=(docker)
	program docker "$(version_of "$(command -v docker)")"
fi
list() { if [ "$1" = ddsctl ]; then timed "$ddsctl" lab list; else timed docker --version; fi; }
frame() { if [ "$1" = ddsctl ]; then timed bin/frame; else timed docker --version; fi; }
completion() { if [ "$1" = ddsctl ]; then timed "$ddsctl" __complete ""; else timed docker __complete ""; fi; }
for who in "${clients[@]}"; do # not recorded: fills the page cache
	if list "$who"; then completion "$who" || true; fi
done
while another 20 11 41; do
	for who in $(in_turn "${clients[@]}"); do
		if list "$who"; then sample list "$who" "$wall"; fi
		if frame "$who"; then sample frame_start "$who" "$wall"; fi
		if completion "$who"; then sample completion "$who" "$wall"; fi
	done
done

sample size ddsctl "$(stat -c %s "$ddsctl")"
sample frame_size ddsctl "$(stat -c %s bin/frame)"
note "The goal for the file size is 45 MB (42.9 MiB). [What the dependencies cost](dependencies.md#what-they-cost) shows how far the compiler and the linker can reduce it."
for name in docker-compose ctop lazydocker vegeta toxiproxy-server; do
	if found "$name"; then sample size "$name" "$(stat -Lc %s "$path")"; fi
done

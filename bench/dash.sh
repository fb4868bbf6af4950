#!/usr/bin/env bash
# Compares the memory and the processor time of `ddsctl dash` with those of lazydocker. Usage: bench/dash.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

name=bench-dash-$$ warm_up=300 seconds=15
[ -z "$quick" ] || warm_up=5 seconds=5
peer tmux >/dev/null || fail "tmux is missing; install it"
need lazydocker
terminal() { LANG=C.UTF-8 tmux -u -f /dev/null -S "$work/tmux" "$@"; }
clean_up() {
	terminal kill-server 2>/dev/null
	"$ddsctl" lab down "$name" >/dev/null 2>&1
}

declare -A pid ticks screen
# open PROGRAM COMMAND...: starts a program on a terminal of its own, and waits until it shows the lab.
open() {
	pid[$1]=$(terminal new-session -d -P -F '#{pane_pid}' -s "$1" -c "$work" -x 120 -y 40 "${@:2}")
	await bench-dash terminal capture-pane -p -t "$1"
}

# ticks_of PROGRAM: prints the processor time of a program and of its finished children.
ticks_of() { awk '{ print $14 + $15 + $16 + $17 }' "/proc/${pid[$1]}/stat"; }

# megabytes_of PROGRAM FIELD: prints one of the sizes in a program's status.
megabytes_of() { awk -v field="$2:" '$1 == field { print $2 * 1024 / 1e6 }' "/proc/${pid[$1]}/status"; }

# The rounds begin when ddsctl's history is full. Resident memory includes the pages of the binary, which processes can
# share. Private memory (RssAnon) excludes those pages. CPU usage is a percentage of one core.
explain Dashboard "Both programs have shown sharded-redis for five minutes. lazydocker charts one container, whereas \
ddsctl also follows links and requests. The figures exclude the engine and ddsctl's helper containers."
measure dash/memory "resident memory of the dashboard" MB less
measure dash/private "its private memory" MB less
measure dash/processor "its CPU usage" % less

timed "$ddsctl" lab up sharded-redis --name "$name" --free-ports
open ddsctl "$ddsctl" dash "$name"
open lazydocker env CONFIG_DIR="$work/lazydocker" "$path"
await running terminal capture-pane -p -t lazydocker # it lists the lab's network before the containers
terminal send-keys -t lazydocker ']'
await 'CPU (%)' terminal capture-pane -p -t lazydocker
sleep "$warm_up"

while another 5; do
	for who in ddsctl lazydocker; do
		screen[$who]=$(terminal capture-pane -p -t "$who")
		ticks[$who]=$(ticks_of "$who")
	done
	timed sleep "$seconds"
	for who in ddsctl lazydocker; do
		used=$(($(ticks_of "$who") - ${ticks[$who]}))
		now=$(terminal capture-pane -p -t "$who") live=0
		[[ $now = "${screen[$who]}" || ! $now =~ '● live'|'CPU (%)' ]] || live=1
		valid "$who" "$live" "did not show the lab live"
		sample dash/processor "$who" "$(compute "100 * $used / $(getconf CLK_TCK) / $wall")"
		valid "$who" "$live" "did not show the lab live"
		sample dash/memory "$who" "$(megabytes_of "$who" VmRSS)"
		valid "$who" "$live" "did not show the lab live"
		sample dash/private "$who" "$(megabytes_of "$who" RssAnon)"
	done
done

#!/usr/bin/env bash
# Times what a learner waits for, with commands and with the dashboard's keys, on an idle and on a busy machine.
# Usage: bench/waits.sh [LAB]...
#   DDSCTL_EARLIER=FILE  also measures that binary, and compares the two
#   BENCH_LOADS=idle     leaves out the busy machine, and BENCH_LOADS=busy the idle one
#   BENCH_ROUNDS=N       repeats each wait N times in each lab
# Each binary starts its own copy of each lab, because the lab's helpers run that binary. A lab needs a variant.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

labs=("$@")
[ $# != 0 ] || labs=(ten-percent-experiment session-tracking optional-dependency)
[ $# != 0 ] || [ -z "$quick" ] || labs=(optional-dependency)
loads=${BENCH_LOADS:-idle busy} rounds=${BENCH_ROUNDS:-1}
declare -A binary=([ddsctl]=$ddsctl [earlier]=${DDSCTL_EARLIER:-})
name=bench-waits-$$ program=$ddsctl watcher='' loops=()
peer tmux >/dev/null || fail "tmux is missing; install it"

terminal() { LANG=C.UTF-8 tmux -u -f /dev/null -S "$work/tmux" "$@"; }
clean_up() {
	set_load idle
	end "$watcher"
	terminal kill-server 2>/dev/null
	"$program" lab down "$name" --volumes >/dev/null 2>&1
}

# set_load idle|busy: a busy machine has an endless loop for each core.
set_load() {
	local loop
	for loop in "${loops[@]}"; do end "$loop"; done
	loops=()
	[ "$1" = busy ] || return 0
	while [ ${#loops[@]} -lt "$(nproc)" ]; do
		sh -c 'while :; do :; done' &
		loops+=($!)
	done
}

# waited WAIT: records the time of the last timed command.
waited() {
	printf '%-24s %-5s %-8s %-12s %.2f s\n' "$lab" "$load" "$who" "$1" "$wall" >&2
	sample "$1/$load" "$who" "$wall"
}

# shows REGEX COMMAND...: waits until the command's output matches. It looks more often than await does.
shows() {
	local deadline=$((SECONDS + 60)) text
	until text=$("${@:2}") && [[ $text =~ $1 ]]; do
		[ "$SECONDS" -lt "$deadline" ] || fail "in $lab, '$1' is missing in: $(head -n 5 <<<"$text")"
		sleep 0.02
	done
}

screen() { terminal capture-pane -p -t dash; }
top_line() { terminal capture-pane -p -t dash -E 0; }

# nodes: prints the IDs of the running containers, without the helpers.
nodes() {
	docker ps --filter "label=com.docker.compose.project=$name" --format '{{.ID}} {{.Names}}' |
		awk '!/-ddsctl-/ { print $1 }' | sort | xargs
}

# ---- commands: each is timed until it exits ----

commands() {
	local before
	timed "$program" lab watch "$name" --once
	valid "$who" "$(grep -cE "^$node .*[0-9] ?%" "$work/output") > 0" "printed no CPU usage of $node"
	valid "$who" "$(grep -cE '[1-9][0-9.]*/s' "$work/output") > 0" "printed no rate"
	waited watch

	before=$(nodes)
	timed "$program" lab up "$folder" --name "$name" --free-ports
	valid "$who" "\"$(nodes)\" == \"$before\"" "changed an unchanged lab"
	waited up

	timed "$program" fault inject kill "$name" "$node"
	valid "$who" "$(is_running "$container") == 0" "did not kill $node"
	waited fault

	timed "$program" fault heal "$name" --all
	valid "$who" "$(is_running "$container")" "did not start $node"
	waited repair

	timed "$program" lab apply "$name" --variant "$variant" --keep-faults
	valid "$who" "\"$(nodes)\" != \"$before\"" "replaced no node"
	waited switch
}

# ---- keys: each is timed until the screen shows its effect ----

open_dashboard() {
	terminal new-session -d -s dash -x 160 -y 40 "$program" dash "$name" && shows '● live.*[1-9][0-9.k]*/s' screen
}

# press KEY REGEX: presses a key, and waits for a text in the top line.
press() { terminal send-keys -t dash "$1" && shows "$2" top_line; }

# hesitate moves the next key to another moment between two refreshes. Both binaries get the same pauses.
hesitate() { sleep "0.$((pauses++ * 2 % 5 + 1))"; }

keys() {
	local before
	timed open_dashboard
	valid "$who" "$(top_line | grep -cF "[$variant]")" "does not show the variant $variant"
	waited frame

	terminal send-keys -t dash 3 / "$node" Enter Down
	hesitate
	timed press x "$node (has been|is) dead"
	valid "$who" "$(is_running "$container") == 0" "did not kill $node"
	waited fault/key

	hesitate
	timed press U '(downtime of .*|fault) ended'
	valid "$who" "$(is_running "$container")" "did not start $node"
	waited repair/key

	before=$(nodes)
	terminal send-keys -t dash : variant # without a name, it returns to the original design
	hesitate
	timed press Enter "$name  The design changed"
	valid "$who" "\"$(nodes)\" != \"$before\"" "replaced no node"
	waited switch/key
	terminal kill-session -t dash
}

# ---- a save: only in a lab whose task has simulated checks of a Python file ----

# save TEXT: makes the program raise an exception, and waits for the verdict that quotes it.
save() { echo "raise RuntimeError('$1')" | cat "$work/original" - >"$folder/$file" && shows "$1" cat "$work/verdicts"; }

saves() {
	local number
	cp "$folder/$file" "$work/original"
	: >"$work/verdicts"
	"$program" exercise watch "$name" "$task" --every 1h >>"$work/verdicts" 2>&1 &
	watcher=$!
	shows 'points' cat "$work/verdicts"
	for number in 1 2; do
		hesitate
		timed save "edit $number"
		waited save
	done
	end "$watcher"
	watcher=''
	cp "$work/original" "$folder/$file"
}

# start starts a copy of $lab, and finds the last link's server, the first variant and the first simulated task.
start() {
	folder=$work/$who/$lab
	export XDG_STATE_HOME=$work/$who/state
	timed "$program" lab init "$lab" "$folder" --all
	sed -i '/^exercises:/,$ { /^    needs: \[/d; }' "$folder/lab.yaml" # unlocks the task
	node=$(sed -nE 's/^  - \{from: .*to: ([a-z0-9-]+).*/\1/p' "$folder/lab.yaml" | tail -n 1)
	container=$name-$node-1
	variant=$(awk -F '[ :]+' 'found && /^  [a-z]/ { print $2; exit } /^variants:/ { found = 1 }' "$folder/lab.yaml")
	[[ -n $node && -n $variant ]] || fail "$lab has no link or no variant; choose another lab"
	read -r task file <<<"$(awk -F '[][ ,]+' '/^  - id:/ { task = $4 } /^      files:/ { file = $3 }
		/simulated: true/ && file ~ /\.py$/ { print task, file; exit }' "$folder/lab.yaml")"
	timed "$program" lab up "$folder" --name "$name" --free-ports
	sleep 2 # until the helpers have started
}

listed=${labs[*]}
method="These are medians across the labs ${listed// /, } (rounds in each: $rounds). A command is timed until it \
exits, and a key until the dashboard shows its effect. The busy machine runs an endless loop on each core. \
The fault kills a node. The save is timed in the labs with a Python task: it fails a simulated check of \
\`exercise watch\`."
if [ -n "${binary[earlier]}" ]; then
	method+=" The parentheses show the ratio to an earlier ddsctl, and that build's time."
	record kind program name "the earlier ddsctl" \
		text "$(go version -m "${binary[earlier]}" | sed -nE 's/.*vcs.revision=(.{9}).*/\1/p' | grep . || echo unknown)"
fi
explain Waits "$method"
while read -r wait text; do
	for load in $loads; do record kind measure name "$wait/$load" text "$text" unit s better less column "$load"; done
done <<'WAITS'
fault fault, by command
fault/key fault, by key
repair repair, by command
repair/key repair, by key
switch switch of design, by command
switch/key switch of design, by key
frame first frame with rates
watch `lab watch --once`
up `lab up`, unchanged
save verdict after a save
WAITS

order=(ddsctl ${binary[earlier]:+earlier}) started=0
for lab in "${labs[@]}"; do
	for who in "${order[@]}"; do
		program=${binary[$who]} pauses=$started
		start
		for load in $loads; do
			set_load "$load"
			while another "$rounds"; do
				commands
				keys
				[ -z "$task" ] || saves
			done
		done
		set_load idle
		timed "$program" lab down "$name" --volumes
	done
	order=("${order[@]:1}" "${order[0]}") started=$((started + 1))
done

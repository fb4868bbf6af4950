#!/usr/bin/env bash
# Compares the time from saving a file to the verdict of `ddsctl implement` with the time that Docker Compose needs to run the same edit.
# The programs are in Go and Java, because Compose recommends a rebuild only for compiled languages. Usage: bench/implement.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=bench/measure.sh
. bench/measure.sh

lab=circuit-breaker service=ambassador
pattern=$(echo labs/*/$lab/implement)
name=bench-implement-$$ watcher=''
need_compose
compose+=(-p "$name-compose" -f "$work/compose/compose.yaml" -f "$work/compose/program.yaml")

clean_up() {
	[ -z "$watcher" ] || { kill -INT "$watcher" && wait "$watcher"; }
	watcher=''
	"${compose[@]}" down --volumes --rmi local >/dev/null 2>&1
}

cp -r "$pattern/." "$work/compose"
cat >"$work/compose/program.yaml" <<YAML
services:
  $service:
    image: !reset null
    build: ./program
    healthcheck: {test: [CMD, bash, -c, "exec 3</dev/tcp/127.0.0.1/8080"], interval: 100ms, retries: 100}
YAML

# Each save interrupts the later stages. So that the first one runs again, it is the only one.
cp -r "$pattern" "$work/lab"
awk '/^  - id:/ && ++stages == 2 { exit }
	!/^    / { omitted = /^  (compare|search):/ }
	!omitted' "$pattern/lab.yaml" >"$work/lab/lab.yaml"
sed -i "s/^name: .*/name: $name-ddsctl/" "$work/lab/compose.yaml"

# prepare gives both programs a solution in $language. The base image has Go's build cache or the JVM's class archive, and the program stops at once.
prepare() {
	local build who
	for who in ddsctl compose; do
		rm -rf "$work/$who/program"
		mkdir -p "$work/$who/program"
		if [ "$language" = Go ]; then
			cp "$pattern/solution/main.go" "$work/$who/program"
			build='FROM ddsctl/go\nCOPY main.go /src/\nRUN go build -ldflags="-s -w" -o /program/main /src/main.go\n'
		else
			cp "internal/acceptance/testdata/implement/programs/$lab/Main.java" internal/learn/implement/support/java/Http.java "$work/$who/program"
			build='FROM ddsctl/java\nCOPY *.java /src/\nRUN javac -d /program/classes /src/*.java\n'
		fi
	done
	printf %b "$build" >"$work/compose/program/Dockerfile"
}

# edit PROGRAM: adds a statement that prints $edit. After a mere comment, Go would not link the program again.
edit() {
	if [ "$language" = Go ]; then
		echo "func init() { println(\"$edit\") }" >>"$work/$1/program/main.go"
	else
		sed -i "/void main/a System.out.println(\"$edit\");" "$work/$1/program/Main.java"
	fi
}

# verdict waits until the first stage has passed, and fails if a stage does not.
verdict() {
	local line
	while read -r -t 180 -u 3 line; do
		case $line in
		"stage 1 of"*✓) return ;;
		"stage "*✗*) break ;;
		esac
	done
	echo "the first stage did not pass: $line" >&2
	cat "$work/messages" >&2
	return 1
}

save() { edit ddsctl && verdict; }

# Before it checks the stage, ddsctl resets the lab and warms the program up. Compose has the same base image and build
# cache, and waits for a health check that runs ten times per second.
explain Editing "After a one-line edit, \`ddsctl implement\` rebuilds and restarts the program, and checks the first \
stage. Compose only rebuilds and restarts it."

timed "$ddsctl" image build python go java node
mkfifo "$work/verdicts"
for language in ${BENCH_LANGUAGES:-Go Java}; do
	measure "save-$language" "rebuild and test a $language solution" s less
	prepare
	timed "${compose[@]}" up --build --wait
	set -m # a job in the background would otherwise ignore SIGINT
	LC_ALL=C.UTF-8 "$ddsctl" implement "$work/lab" "$work/ddsctl/program" --plain >"$work/verdicts" 2>"$work/messages" &
	watcher=$!
	set +m
	exec 3<"$work/verdicts"
	verdict
	while another 7; do
		edit="edit $round of $name"
		for who in $(in_turn ddsctl compose); do
			sleep 1 # until the other program is idle
			if [ "$who" = ddsctl ]; then
				title=ddsctl
				timed save
			else
				title="Docker Compose"
				edit compose
				timed "${compose[@]}" up --build --no-deps --wait "$service"
			fi
			valid "$title" "$(docker logs "$name-$who-$service-1" 2>&1 | grep -c "$edit") > 0" "does not run the edited program"
			sample "save-$language" "$title" "$wall"
		done
	done
	clean_up || true
done

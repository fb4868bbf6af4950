# shellcheck shell=bash
# Sourced by the scripts in this folder: installs the programs that ddsctl is compared with. Each is built once and kept in BENCH_CACHE.
# The versions are pinned here, because a module proxy may not know the latest one.

BENCH_CACHE=${BENCH_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/ddsctl/bench}
COMPOSE_VERSIONS=${COMPOSE_VERSIONS:-"v5.7.0 v5.6.0 v5.4.0 v5.2.0 v5.0.0"}

# shellcheck disable=SC2034 # bench/install.sh reads it
all_peers=(docker-compose vegeta toxiproxy-server toxiproxy-cli wrk redis-server redis-benchmark lazydocker)

# peer NAME prints the path of a program. If the program is missing, peer installs it first, and fails if that is impossible.
peer() {
	local versions
	read -ra versions <<<"$COMPOSE_VERSIONS"
	case $1 in
	docker-compose) built "$1" github.com/docker/compose/v5/cmd "${versions[@]}" ;;
	vegeta) built "$1" github.com/tsenart/vegeta/v12 v12.13.0 ;;
	toxiproxy-server | toxiproxy-cli) built "$1" "github.com/Shopify/toxiproxy/v2/cmd/${1#*-}" v2.13.0 ;;
	lazydocker) built "$1" github.com/jesseduffield/lazydocker v0.25.2 ;;
	redis-server) redis_server ;;
	redis-benchmark) packaged "$1" redis-tools ;;
	*) packaged "$1" "$1" ;;
	esac
}

# built NAME PACKAGE VERSION...: builds a program from a Go module, in the first version that works.
built() {
	local bin=$BENCH_CACHE/$1 package=$2 version dir
	if command -v "$1"; then return; fi
	if [ ! -x "$bin" ]; then
		echo "building $1 from its Go module (once) ..." >&2
		dir=$(mktemp -d)
		mkdir -p "$BENCH_CACHE"
		printf 'module peer\n\ngo 1.27\n' >"$dir/go.mod"
		for version in "${@:3}"; do
			# The file is moved into place once it is complete.
			if (cd "$dir" && go get "$package@$version" && GOFLAGS='' CGO_ENABLED=0 go build -trimpath \
				-ldflags "-s -w -X ${package%/cmd*}/internal.Version=$version" -o program "$package") >"$dir/words" 2>&1; then
				mv "$dir/program" "$bin"
				break
			fi
		done
		[ -x "$bin" ] || tail -n 3 "$dir/words" >&2
		rm -rf "$dir"
		[ -x "$bin" ] || return 1
	fi
	echo "$bin"
}

# packaged COMMAND PACKAGE: prints the path of a system command. On Debian and Ubuntu, it installs the package if it runs as root.
packaged() {
	if command -v "$1"; then return; fi
	[ "$(id -u)" = 0 ] && command -v apt-get >/dev/null || return 1
	echo "installing the package $2 ..." >&2
	DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=60 install --yes --no-install-recommends "$2" </dev/null >/dev/null 2>&1 || return 1
	command -v "$1"
}

# redis_server does not install the server's Debian package, because that would start a server. The tools are the same executable, which acts as the
# server if it is called by that name.
redis_server() {
	if command -v redis-server; then return; fi
	local one
	one=$(packaged redis-check-rdb redis-tools) || return 1
	mkdir -p "$BENCH_CACHE"
	ln -sf "$one" "$BENCH_CACHE/redis-server"
	"$BENCH_CACHE/redis-server" --version | grep -q '^Redis server' || return 1
	echo "$BENCH_CACHE/redis-server"
}

# compose_v2 prints the command for Docker Compose v2 or later: "docker compose" if the plugin is installed, and otherwise the path of the standalone
# program.
compose_v2() {
	if docker compose version >/dev/null 2>&1; then
		echo "docker compose"
		return
	fi
	peer docker-compose || { echo "Docker Compose could not be built; install the docker compose plugin" >&2; return 1; }
}

# version_of PROGRAM: prints the module version of a Go program, and for others the version that --version prints.
version_of() {
	local module
	module=$(go version -m "$1" 2>/dev/null | awk '$1 == "path" { path = $2 } ($1 == "dep" || $1 == "mod") && index(path, $2) == 1 { print $3; exit }')
	if [ -n "$module" ]; then
		echo "$module"
		return
	fi
	{ "$1" --version 2>&1 || true; } | grep -oE '[0-9]+\.[0-9][0-9.]*' | head -n 1
}

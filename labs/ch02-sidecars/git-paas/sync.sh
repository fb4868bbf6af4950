# Copies the main branch of $REMOTE to /site. Each commit gets its own folder, releases/COMMIT, and the symbolic link `current`
# points to one of them. If the pages of a commit return errors, the commit is rejected: the previous release becomes current again
# until another commit is pushed.
set -u
trap 'exit 0' TERM INT
cd /site

say() { echo "$*"; }
pause() { sleep "$1" & wait $!; }
repository() { git --git-dir=/site/repository.git "$@"; }

# point NAME COMMIT: makes the link NAME point to the commit. The change is atomic, so the link always exists.
point() { ln -s "releases/$2" "$1.new" && mv -T "$1.new" "$1"; }

# runs: succeeds if the runtime responds at all, even with an error. Without a running runtime, no commit can be judged.
runs() { perl /etc/lab/get.pl http://web:8080/ >/dev/null || [ $? -ne 2 ]; }

pages() {
    for path in $CHECK; do
        perl /etc/lab/get.pl "$1$path" >/dev/null || { say "$1$path returns an error"; return 1; }
    done
}

# well BASE: succeeds if all pages to check load without an error in one of three attempts, in case
# a single failure was bad luck.
well() { pages "$1" || { pause 0.5; pages "$1"; } || { pause 0.5; pages "$1"; }; }

unpack() {
    [ -d "releases/$1" ] && return
    mkdir -p "releases/$1.new" && repository --work-tree="releases/$1.new" checkout --quiet --force "$1" -- . && mv -T "releases/$1.new" "releases/$1"
}

# deploy COMMIT BEFORE: fails if the commit is rejected.
deploy() {
    unpack "$1" || return 1
    if [ "$TEST" = before ] && [ -n "$2" ]; then
        point next "$1" && well http://web:8081 && point current "$1"
        return
    fi
    point current "$1"
    # The first commit stays in any case, because there is nothing to go back to.
    well http://web:8080 || [ -z "$2" ] && return
    point current "$2"
    return 1
}

rm -rf ./*.new releases/*.new
[ -d repository.git ] || git init --quiet --bare repository.git
# If this script was stopped between changing the release and testing it, go back to the last release that passed.
[ ! -L good ] || [ "$(readlink current)" = "$(readlink good)" ] || point current "$(readlink good | sed 's,^releases/,,')"
while :; do
    # An empty repository has no main branch yet.
    if repository fetch --quiet "$REMOTE" +main:main 2>/tmp/problem; then
        commit=$(repository rev-parse main)
        before=$(readlink current 2>/dev/null | sed 's,^releases/,,')
        if [ "$commit" != "$before" ] && [ "$commit" != "$(cat refused 2>/dev/null)" ] && runs; then
            if deploy "$commit" "$before"; then
                point good "$commit"
                printf 'deployed %.7s\n' "$commit"
                # Keep this release and the one to go back to.
                for old in releases/*; do
                    case "${old#releases/}" in "$commit" | "$before") ;; *) rm -rf "$old" ;; esac
                done
            else
                echo "$commit" >refused
                printf 'rejected %.7s; keeping %.7s\n' "$commit" "${before:-nothing}"
            fi
        fi
    fi
    pause "$PERIOD"
done

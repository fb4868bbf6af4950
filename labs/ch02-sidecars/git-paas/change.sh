# change.sh version NAME     pushes a working commit whose pages show NAME
# change.sh crash            pushes a commit whose program the shell cannot parse
# change.sh item             pushes a commit that breaks item pages only
# change.sh stay             pushes the first version if there is none, and keeps running
set -eu
export HOME=/tmp
trap 'exit 0' TERM INT

# clone: replaces /tmp/site with a new clone, in which you can also work by hand.
clone() {
    rm -rf /tmp/site
    git clone --quiet -c user.name=developer -c user.email=developer@example.com -c core.editor=true "$REMOTE" /tmp/site 2>/dev/null
}

push() { # push TEXT: commits the site in /tmp/app with this message
    clone
    cat /tmp/app >/tmp/site/app
    cd /tmp/site
    git add app
    if git diff --cached --quiet; then
        echo "nothing to change"
        return
    fi
    git commit --quiet -m "$1"
    git push --quiet origin HEAD:main
    git log -1 --format='pushed %h: %s'
    cd /tmp
}

# Work on a copy, because the original is read-only.
cat /etc/lab/app >/tmp/app
case "$1" in
version)
    sed -i "s/^version=.*/version=$2/" /tmp/app
    push "Call it $2"
    ;;
crash)
    sed -i 's/^color=.*/color=(/' /tmp/app
    push "Make it quicker"
    ;;
item)
    sed -i 's/costs 3"/costs $((3 \/ 0))"/' /tmp/app
    push "Make items cheaper"
    ;;
stay)
    until heads=$(git ls-remote --heads "$REMOTE" 2>/dev/null); do sleep 0.2; done
    if [ -n "$heads" ]; then clone; else push "The first version"; fi
    while :; do sleep 3600 & wait $!; done
    ;;
*)
    echo "change.sh version NAME|crash|item" >&2
    exit 2
    ;;
esac

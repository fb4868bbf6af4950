# Replaces histogram.sh. Nothing is summarized: the result has the length of every verse, in order.
set -eu
step=$1
shift
case $step in
map) cut -d ' ' -f 2- "$1" | awk '{ print length($0) }' | sort -n ;;
merge) sort -m -n "$@" ;;
esac

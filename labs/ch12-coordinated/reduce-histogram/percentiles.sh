# Replaces histogram.sh. Each part only reports its own 99th percentile, and a merge takes the weighted mean of two of them. The only line is
#   PERCENTILE VERSES
set -eu
step=$1
shift
case $step in
map) cut -d ' ' -f 2- "$1" | awk '{ print length($0) }' | sort -n | awk '{ sorted[NR] = $1 } END { print sorted[int((99 * NR + 99) / 100)], NR }' ;;
merge) awk '{ sum += $1 * $2; verses += $2 } END { print sum / verses, verses }' "$@" ;;
esac

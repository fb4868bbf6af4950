# Orders a report, and prints its state when it is finished, or after eight seconds: order.sh [FORMAT [WORD]]. The format is txt, or empty
# for JSON.
set -eu
name=order-$(date +%s%N)
/program/ddsctl node fetch --method POST --body "${2:-bread}" "http://join:8080/joins?name=$name" > /dev/null
report=$(/program/ddsctl node fetch --timeout 20s "http://join:8080/joins/$name${1:+.$1}?within=8s")
# A check that fails shows only the first line.
echo "$report" | sed -n 's/.*"state":"\([a-z]*\)".*/the state of the report is \1/p'
echo "$report"

# Compares each complete report with the result of a single machine that reads the whole text. An argument limits this to that many
# of the latest reports.
set -eu
/program/ddsctl node fetch "http://reports:8080/reports?limit=${1:-10000}" | sed 's/{"number"/\n&/g' |
	sed -n 's/.*"data":"\([a-z]*\)",.*"results":{\([^}]*\)}.*"state":"whole".*/\1 \2/p' |
	awk -F '[ :,"]+' '{ sum = 0; for (i = 3; i <= NF; i += 2) sum += $i; print $1, sum }' | sort | uniq -c > /tmp/sums
right=0 wrong=0
while read -r reports word sum; do
	whole=$(grep --count --ignore-case --word-regexp "$word" /corpus/kjv.txt || [ $? -eq 1 ])
	if [ "$sum" -eq "$whole" ]; then
		right=$((right + reports))
	else
		wrong=$((wrong + reports))
	fi
	echo "$word: $sum verses in $reports reports, $whole in the whole text"
done < /tmp/sums
echo "$right right, $wrong wrong"
[ "$right" -gt 0 ] && [ "$wrong" -eq 0 ]

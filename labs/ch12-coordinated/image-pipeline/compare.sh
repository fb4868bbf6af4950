# Compares the total with the lines that finish has written, one for each picture: `compare.sh pictures` or `compare.sh cars`.
set -eu
total=$(/program/ddsctl node fetch --timeout 30s http://coordinator:8080/result)
case $1 in
pictures)
	said=$(echo "$total" | sed -n 's/^pictures //p') real=$(wc -l < /work/counts)
	[ "$said" = "$real" ] || { echo "the total has ${said:-no} pictures instead of $real"; exit 1; }
	echo "right: $real pictures"
	;;
cars)
	said=$(echo "$total" | grep -v '^pictures ' | sort | paste -s -d ' ')
	real=$(awk '{ for (i = 2; i < NF; i += 2) cars[$i] += $(i + 1) } END { for (town in cars) print town, cars[town] }' /work/counts | sort | paste -s -d ' ')
	[ "$said" = "$real" ] || { echo "the total has ${said:-no cars} instead of $real"; exit 1; }
	echo "$real" | awk '{ for (i = 2; i <= NF; i += 2) n += $i; print "equal:", n, "cars" }'
	;;
esac

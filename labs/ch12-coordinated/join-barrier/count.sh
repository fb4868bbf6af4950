# Counts the verses that contain the word, in a quarter of the text: every fourth verse belongs to this producer.
set -eu
# Two orders let you try failures. Exit code 65 means that another attempt would fail too.
case $WORK_PART:$(cat "$WORK_ITEM_FILE"):$WORK_ATTEMPT in
quarter-2:garbled:*) echo "the order is unreadable" >&2; exit 65 ;;
quarter-2:flaky:[12]) echo "the text is unavailable" >&2; exit 1 ;;
esac
awk -v mine="${WORK_PART#quarter-}" 'NR % 4 == mine % 4' /corpus/kjv.txt > verses
grep --count --ignore-case --word-regexp --fixed-strings --file "$WORK_ITEM_FILE" verses || [ $? -eq 1 ]

# lock.sh TABLE READ|WRITE SECONDS: simulates maintenance. A backup locks with READ, so that others can read but not write. A change of the
# table locks with WRITE, so that others can do neither. The script returns once it holds the lock, and keeps it in the background. It ends
# any earlier maintenance of the same table. `lock.sh TABLE end` does only that.
set -eu
table=$1 kind=$2 seconds=${3:-0}
root() { mariadb --user=root --skip-column-names --execute "$1"; }
holds="FROM information_schema.processlist WHERE info LIKE '%maintenance of $table%' AND id <> CONNECTION_ID()"
rm -f "/tmp/kills-before-$table"
for id in $(root "SELECT id $holds"); do
    root "KILL $id" || true
done
if [ "$kind" = end ]; then
    exit 0
fi
{
    # SLEEP returns 0 if nobody has ended it.
    mariadb --user=root shop --comments --execute "LOCK TABLES $table $kind; SELECT SLEEP($seconds) /* maintenance of $table */" |
        grep -qx 0 && rm -f "/tmp/kills-before-$table"
} </dev/null >/dev/null 2>&1 &
for _ in $(seq 50); do
    if [ "$(root "SELECT COUNT(*) $holds AND state = 'User sleep' AND info LIKE '%SLEEP($seconds)%'")" != 0 ]; then
        # An exercise counts the sessions that are ended from now on.
        root "SHOW GLOBAL STATUS LIKE 'Com_kill'" | cut -f 2 >"/tmp/kills-before-$table"
        exit 0
    fi
    sleep 0.1
done
echo "$table could not be locked" >&2
exit 1

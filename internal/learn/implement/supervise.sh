#!/bin/sh
# The first process of a program's container. It runs its arguments, and exits with their code.
# The signal USR1 stops the program, and USR2 starts it again. That takes a fraction of the time of a restart of the container.
[ $$ = 1 ] || exec "$@" # elsewhere, `kill -1` would hit processes that are not the program's

wanted=yes
trap 'wanted="" changed=yes; kill -KILL -1 2>/dev/null' USR1
trap 'wanted=yes changed=yes; kill -KILL -1 2>/dev/null' USR2

while :; do
	changed=
	kill -KILL -1 2>/dev/null
	wait
	find /tmp -mindepth 1 -delete
	if [ -n "$wanted" ]; then
		"$@" &
	else
		sleep infinity &
	fi
	[ -n "$changed" ] || wait $! 2>/dev/null
	code=$?
	[ -n "$changed" ] || exit $code
done

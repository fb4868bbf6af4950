#!/bin/sh
# A container engine fills an empty volume with the files of the image. Kubernetes does not.
set -e
for name in COPYRIGHT kjv.txt; do
	if [ ! -e "/corpus/$name" ] && [ -w /corpus ]; then
		cp "/usr/share/corpus/$name" "/corpus/.$name"
		mv "/corpus/.$name" "/corpus/$name" # readers never see a part of the file
	fi
done
exec wc "$@"

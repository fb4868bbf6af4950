# Both stages as one program: it analyses the film, tags it, and prints what it has found.
set -eu
sh /etc/lab/detect.sh > detect
WORK_RESULTS=. sh /etc/lab/tag.sh > /dev/null
cat detect

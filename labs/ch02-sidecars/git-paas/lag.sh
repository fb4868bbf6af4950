# Pushes three working commits at irregular times, and prints how many seconds it takes on average from the push until the site
# serves the new version.
set -eu
now() { date +%s%3N; }
sum=0
# The second push comes early in the sidecar's period, and the third one late.
for pause in 0 0.2 1.2; do
    sleep "$pause"
    name=t$(now)
    sh /etc/lab/change.sh version "$name" >/dev/null
    start=$(now)
    until perl /etc/lab/get.pl http://web:8080/ | grep -q "($name)"; do sleep 0.1; done
    sum=$((sum + $(now) - start))
done
perl -e 'printf "%.1f s\n", shift() / 3000' "$sum"

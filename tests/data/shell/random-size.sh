head -c 10 /dev/urandom | wc -c
head -c 1000000 /dev/urandom | wc -c
A=$(head -c 8 /dev/urandom | base64); B=$(head -c 8 /dev/urandom | base64)
[ "$A" != "$B" ] && echo differ

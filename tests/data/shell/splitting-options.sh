OPTS="-n 1"
printf 'a\nb\n' | head $OPTS

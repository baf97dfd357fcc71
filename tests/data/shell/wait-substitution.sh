# shellcheck disable=SC2128 # the script tests these constructs
echo a > >(cat; exit 3); wait $!; echo $?
echo b > >(sleep 0.2; cat; exit 4)
wait $!; echo $?
mapfile -t lines < <(echo c; exit 5); wait $!; echo "$? $lines"
while read -r line; do echo "$line"; done < <(echo d; exit 6)
wait $!; echo $?
cat <(echo e; exit 7); wait $!; echo $?
echo f | { tee >(cat >/dev/null; exit 8); wait $!; echo $?; }
echo g > >(sleep 0.2; cat); wait; echo after
cat < <(true); jobs

mkdir d
for n in 3 1 2; do head -c $((n * 1000)) /dev/zero > d/f$n; done
ls -S d
ls -lS d | awk 'NR > 1 {print $5, $9}' | head -2
find d -type f -printf '%s %f\n' | sort -rn | head -1

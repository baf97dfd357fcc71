n=3
until [ "$n" = 0 ]; do echo $n; n=$((n-1)); done

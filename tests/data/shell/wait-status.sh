sleep 5 & p=$!; kill $p; wait $p; echo $?
sleep 5 &
kill -9 $!
wait $!
echo $?
(exit 3) &
wait -n; echo $?
(sleep 0.2; exit 3) & (exit 4) &
wait -n; echo $?; wait -n; echo $?; wait -n; echo $?
(exit 5) & p=$!
(exit 6) & q=$!
wait $p; echo $?
wait $p $q; echo $?
sleep 5 &
kill -0 $! && echo runs
kill %%; wait $!; echo $?
kill -0 $! 2> /dev/null; echo $?
wait 99999; echo $?
wait -q; echo $?
wait; echo $?

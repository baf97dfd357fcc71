sleep 0.2 &
echo started
wait
echo waited $?
(exit 5) & wait $!; echo $?

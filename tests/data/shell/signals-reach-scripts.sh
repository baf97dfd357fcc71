cat > job.sh <<'END'
trap 'echo "TERM after $i"; exit 3' TERM
trap 'echo HUP' HUP
trap 'echo USR1; stop=1' USR1
trap 'echo bye' EXIT
for i in 1 2 3 4 5 6; do sleep 0.4; [ -n "$stop" ] && exit 5; done
echo never
END
bash job.sh &
sleep 0.6; kill $!; wait $!; echo "term $?"
bash job.sh &
sleep 0.2; kill -HUP $!; sleep 0.4; kill -s USR1 $!; wait $!; echo "usr1 $?"
bash job.sh &
sleep 0.2; kill -9 $!; wait $!; echo "kill $?"
bash job.sh &
sleep 0.2; kill -USR2 $!; wait $!; echo "usr2 $?"
timeout 0.6 bash job.sh; echo "timeout $?"
timeout --preserve-status 0.2 bash job.sh; echo "preserved $?"
timeout 0.2 bash -c 'while true; do sleep 5; done'; echo "loop $?"
timeout -k 0.2 0.2 bash -c 'trap "" TERM; sleep 5; echo never'; echo "ignored $?"
timeout 5 bash job.sh &
sleep 0.2; kill $!; wait $!; echo "passed on $?"
for signal in HUP USR1 ALRM 15; do sleep 5 & sleep 0.1; kill -$signal $!; wait $!; echo "$signal $?"; done
nohup sleep 0.4 > /dev/null &
sleep 0.2; kill -HUP $!; wait $!; echo "nohup $?"

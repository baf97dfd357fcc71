bash -c 'trap "echo got" TERM; sleep 1 & wait $!; echo "wait $?"; wait $!; echo "again $?"' &
sleep 0.3; kill $!; wait $!; echo "exit $?"
bash -c 'trap "echo got" HUP; read -r line < <(sleep 0.6; echo text); echo "read $line"' &
sleep 0.3; kill -HUP $!; sleep 0.1; echo between; wait $!
bash -c 'trap "echo leaving; exit 4" TERM; while read -r line; do :; done < <(sleep 1)' &
sleep 0.3; kill $!; wait $!; echo "exit $?"
bash -c 'trap "echo first" USR1; kill -USR1 $$; echo second; kill $$; echo never'; echo "self $?"
# The shell ends at once, and its command goes on.
( bash -c 'sleep 0.5; echo orphan'; echo never ) &
sleep 0.2; kill $!; wait $!; echo "subshell $?"; sleep 0.6
( trap 'echo clean' EXIT; while :; do sleep 5; done ) > log &
sleep 0.2; kill $!; wait; cat log
# A job can signal another job, also by a PID file, or its shell.
sleep 5 &
echo $! > pid
( sleep 0.2; bash -c 'kill $(cat pid)' ) &
wait "$(cat pid)"; echo "from a job $?"
kill -0 "$(cat pid)"; echo "gone $?"
trap 'echo alarm' ALRM
( sleep 0.2; kill -ALRM $$ ) &
sleep 0.5; echo after
trap : TERM NOSUCH INT; echo $?; trap
true && bash -c 'sleep 0.4; echo outlives its list' &
sleep 0.2; kill $!; sleep 0.4

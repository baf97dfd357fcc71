timeout 0.2 sleep 5; echo $?
timeout 5 echo in time; echo $?
timeout -s KILL 0.1 sleep 5; echo $?

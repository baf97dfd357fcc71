nosuch_$((1+1)) 2>/dev/null; echo $?

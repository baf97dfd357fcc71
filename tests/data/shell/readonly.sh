readonly r=1
r=2 2> /dev/null; echo $? $r
unset r 2> /dev/null; echo $? $r
declare -r s=5; (s=6) 2> /dev/null; echo $s

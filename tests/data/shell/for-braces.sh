for ((i = 0; i < 3; i++)) { echo -n $i; }; echo
for i in a b; { echo $i; }
for ((i = 3; i; i--)); do echo -n "$i "; done; echo

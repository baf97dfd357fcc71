printf -v x '%03d' 7; echo "$x"
for i in 1 2 3; do printf -v key 'key%02d' $i; echo $key; done
printf -v 1x a; echo $?
printf -q a; echo $?
printf -- '-%s-\n' a

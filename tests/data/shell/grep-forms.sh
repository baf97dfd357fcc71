printf '"revision":12,"x":3\n' | grep -o '"revision":[0-9]*' | cut -d: -f2
printf 'a\nb\n' | grep -v a
printf 'a\nb\n' | grep -c .
printf 'a1\nb\n' | grep -E '[0-9]+'
echo a | grep -q b; echo $?

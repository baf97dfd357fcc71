name="it's a \$test"
printf '%q\n' "$name"
cmd=$(printf '%q ' echo 'a b' c)
eval "$cmd"
printf '%b' 'tab\there\n'

printf 'a\nb\n' | xargs echo x
printf 'a\nb\n' | xargs -I{} echo "<{}>"
printf '1 2 3\n' | xargs -n1 echo n
printf 'a b\nc\n' | xargs -I % echo "% %"
printf '' | xargs -r echo none
printf 'a b' | xargs
printf 'x\n' | xargs -n 1 false; echo $?

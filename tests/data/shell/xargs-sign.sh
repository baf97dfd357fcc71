printf 'a b,c,d' | xargs -d , -n1 echo
printf 'a b\nc\n' | xargs -d '\n' -I{} echo '<{}>'
printf 'a\0b c\0' | xargs -0 -n1 echo

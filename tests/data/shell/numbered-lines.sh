printf 'a\n\nb\n' | nl
printf 'a\n\nb\n' | nl -ba -w2 -s' '
printf 'a\nb\n' | cat -n

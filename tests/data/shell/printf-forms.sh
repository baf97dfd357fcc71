printf '%s\n' a b c
printf '%s=%d\n' x 1 y 2
printf '%05d|%-5s|%5s|%x|%o|%c\n' 42 ab cd 255 8 xyz
printf 'no newline'; echo
printf '%%|%b|%q\n' 'a\tb' 'c d'
printf "%.2s|%+d|%s\n" abcdef 5

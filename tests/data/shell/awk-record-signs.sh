printf 'a,b;c,d;e' | awk -v RS=';' -F, '{print NR, $1, $2}'
printf 'a1b22c333d' | awk 'BEGIN{RS="[0-9]+"} {printf "%s[%s] ", $0, RT} END{print NR}'

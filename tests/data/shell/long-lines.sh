# shellcheck disable=SC2216
head -c 1500000 /dev/zero | tr '\0' x | wc -c
head -c 1500000 /dev/zero | base64 -w0 | wc -c
head -c 1500000 /dev/zero | tr '\0' x | { sleep 0.1; read -r line; echo ${#line}; }
head -c 1500000 /dev/zero | tr '\0' x | { read -r -d : line; echo ${#line}; }
text=$(head -c 1500000 /dev/zero | base64; echo end); echo ${#text}
wc -c <(head -c 1500000 /dev/zero | base64) | cut -d' ' -f1
{ head -c 1500000 /dev/zero | base64; echo end; } | head -1
head -c 1500000 /dev/zero | base64 | sleep 0.1; echo over

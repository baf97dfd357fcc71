printf 'k1\nv1\nk2\nv2\n' | paste - - | while read -r key value; do echo "$key=$value"; done
printf 'a\nb\nc\nd\ne\nf\n' | paste -d ' ' - - -

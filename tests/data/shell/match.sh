line="key = some value"
if [[ $line =~ ^([a-z]+)\ *=\ *(.*)$ ]]; then echo "${BASH_REMATCH[1]}|${BASH_REMATCH[2]}"; fi
re='^[0-9]+$'; [[ 123 =~ $re ]] && echo number; [[ 12a =~ $re ]] || echo none
[[ a.c =~ a"."c ]] && echo yes; [[ abc =~ a"."c ]] || echo no
[[ "v3.5.1" =~ ^v([0-9]+)\.([0-9]+) ]]; echo ${BASH_REMATCH[0]} ${#BASH_REMATCH[@]}
[[ foobar =~ (foo|bar)+ ]] && echo "${BASH_REMATCH[@]}"

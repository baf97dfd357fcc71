printf 'a\nb\nc\n' | sed '/b/{s/b/B/;t e;s/$/!/;:e}'; printf '1234567\n' | sed ':a;s/\([0-9]\)\([0-9]\{3\}\)\($\|,\)/\1,\2\3/;ta'
printf 'a\nb\n' | sed 's/a/A/;T;s/$/!/'

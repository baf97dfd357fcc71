printf 'a\nb\n' | sed 's/^/> /'
printf 'a  \n' | sed 's/ *$//'
printf 'a\n\nb\n' | sed '/^$/d'
printf 'x1\ny2\n' | sed -n 's/^x//p'
printf 'a\nb\n' | sed '1s/a/z/;2s/b/y/'
printf 'a\n' > f; sed -i 's/a/q/' f; cat f

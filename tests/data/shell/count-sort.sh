printf 'b\na\nb\n' | sort
printf 'b\na\nb\n' | sort | uniq -c
printf '10\n9\n' | sort -n
printf 'b\na\nb\n' | sort -u
printf 'a b\nc\n' | wc -w
printf 'abc' | wc -c
printf 'b\na\nb\n' | sort | uniq -c | sort -rn | head -1

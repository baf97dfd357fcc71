while read -r a b; do echo "$b $a"; done < <(printf '1 one\n2 two\n')
diff <(printf 'a\nb\n') <(printf 'a\nc\n') > /dev/null || echo differ
cat <(echo first) <(echo second)


sort <(echo b; echo a)

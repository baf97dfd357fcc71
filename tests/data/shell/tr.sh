echo hello | tr a-z A-Z
echo "a b  c" | tr -s ' '
echo "a1b2" | tr -d 0-9
printf 'a\nb\n' | tr '\n' ','; echo
echo '"x"' | tr -d '"'
echo "a,b" | tr , '\n'
echo "ab12" | tr -cd 'a-z\n'

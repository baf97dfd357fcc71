printf 'one\ntwo\n\n' > "a b"; echo three > c
x=$(<c); echo "$x $(<"a b")"
f=c; echo "$( < $f )" | tr a-z A-Z
echo "[$(<c)]" $(<'a b')

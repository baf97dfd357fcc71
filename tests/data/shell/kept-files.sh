printf 'a\nb\n' > one; printf 'c\nd\n' > two
sed -n '1p;$p' one two
sed -s -n '1p;$p' one two
sed -i.bak 1d one two; cat one two one.bak
printf 'abc' | tr -t abc xy; echo
echo 'aGk=!' | base64 -di
cut -f1 -c2 one; echo $?

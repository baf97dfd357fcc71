mkdir conf
printf 'a=1\nb=2\n' > conf/old
printf 'a=1\nb=3\n' > conf/new
if ! diff -q conf/old conf/new > /dev/null; then
  echo "changed"
  diff conf/old conf/new | grep '^[<>]'
fi
cmp -s conf/old conf/old && echo same

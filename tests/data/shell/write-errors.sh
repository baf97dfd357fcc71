# shellcheck disable=SC2094,SC2320
echo a > f
echo a > /dev/full; echo "echo $?"
cat f > /dev/full && echo never; echo "cat $?"
grep a f > /dev/full; echo "grep $?"
sed p f > /dev/full; echo "sed $?"
sort f > /dev/full; echo "sort $?"
pwd > /dev/full; echo "pwd $?"
{ echo a; echo b; } > /dev/full; echo "group $?"
true > /dev/full; echo "no output $?"
echo a 2> /dev/full; echo "unused $?"
echo a >&-; echo "closed $?"
tee /dev/full < f; echo "tee $?"
tee no/such/file < f; echo "tee $?"
uniq f /dev/full; echo "uniq $?"
awk '{ print > "/dev/full" }' f; echo "awk $?"
cp f /dev/full; echo "cp $?"
(set -e; printf a > /dev/full; echo never); echo "errexit $?"
# An open file stays the same file.
mkdir other; { echo one; cd other; echo two; cd ..; chmod 444 log; echo three; } > log; cat log; ls other
exec 3> /dev/null
echo a >&3; echo "null $?"

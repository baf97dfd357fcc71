printf 'one\ntwo\n' > f.txt
while read -r line; do echo "<$line>"; N="$N$line"; done < f.txt
echo $N

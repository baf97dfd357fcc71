for i in 1 2 3; do echo "n$i"; done
for f in "a b" c; do echo "<$f>"; done
for x in; do echo never; done
echo end $?

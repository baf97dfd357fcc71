add() { echo $(($1 + $2)); }
S=$(add 2 3)
echo "sum $S"
add 4 5 | cat

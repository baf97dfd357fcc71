X=$(echo hello; echo world)
echo "$X"
echo $X
echo "a$(echo b)c `echo d` $(echo "x  y")"
echo $(echo "x  y")

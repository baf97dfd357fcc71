echo "  a:b  c " | { IFS=: read x y; echo "[$x][$y]"; }
echo "  a b c  " | { read x y; echo "[$x][$y]"; }
echo 'a\tb' | { read x; echo "$x"; }
echo 'a\tb' | { read -r x; echo "$x"; }
echo "l1" | { read; echo "$REPLY"; }

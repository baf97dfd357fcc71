read -n 3 a <<< abcdef; echo "$a"
read -N 4 a <<< 'a b  c'; echo "[$a]"
read -d : a b <<< 'x y z:w'; echo "$a-$b"
read -r -d '' text <<'END'
first 'line'
  second
END
echo "$? $text"
printf 'a\0b c\0' | while IFS= read -r -d '' x; do echo "<$x>"; done
printf 'héé' | { read -n2 a; read -n1 b; echo "$a $b"; }
printf 'ab\ncd' | { read -rn5 a; read -rn5 b; echo "$? $a $b"; }
echo 'k=v;l=w' | while IFS== read -r -d ';' k v; do echo "$k is $v"; done
read -q x <<< a; echo $?

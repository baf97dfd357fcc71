echo 'a "b" $c' "a 'b' \$c \\ \"" a\ b
echo "x
y"
echo $'tab\there\x41\101' "a\nb"

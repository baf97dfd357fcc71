exec 3>&1
echo to three >&3
x=$(echo caught; echo shown >&3)
echo "$x"
exec 3>&-
{ echo out; echo err >&2; } 2>&1 | sort
exec 4< <(echo line; echo more); read -u 4 a; read b <&4; echo "$a $b"; exec 4<&-
{ echo swapped >&2; } 3>&1 1>&2 2>&3
echo a > f; exec 5>>f; echo b >&5; exec 5>&-; cat f
exec {fd}>g; echo named >&$fd; exec {fd}>&-; cat g

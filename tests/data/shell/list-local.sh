f() { local -a z=(a b); local n=${#z[@]}; z+=(c); echo "$n ${z[@]}"; }
z=outer; f; echo $z

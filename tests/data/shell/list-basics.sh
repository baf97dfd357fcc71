x=(a "b c" d)
echo "${x[0]}|${x[1]}|${x[@]}|${#x[@]}|${#x[1]}"
x+=(e); x[7]=far
echo "${!x[@]}" "${x[-1]}"
for it in "${x[@]}"; do echo "<$it>"; done
unset 'x[1]'; echo "${x[*]}" ${#x[*]}

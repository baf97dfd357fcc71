# shellcheck disable=SC2086
for ((i = 0; i < 3000; i++)); do a+=("v$i"); b[${#b[@]}]=${a[-1]}; done
echo ${#a[@]} ${#b[@]} ${b[2999]}
unset 'a[-1]'; a[5000]=x; a+=(y); echo ${#a[@]} ${a[-1]} ${a[5001]} "${a[@]:+set}"
empty=('' ''); echo "[${empty[*]:-none}]"

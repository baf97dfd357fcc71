printf -v 'a[2]' %s x; echo "${a[2]}" "${!a[@]}"
